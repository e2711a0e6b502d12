#!/bin/sh
# Fuzzes scenarios, and checks that the saved failures stay fixed. orrery-out/ gets the failures, JUnit reports and
# summary.md. Fuzzing ends after ORRERY_SEEDS seeds or ORRERY_MINUTES minutes. If you raise that time, raise the time
# limits of the CI job by as much.
minutes=${ORRERY_MINUTES:-10}
regressions='my scenarios/_regressions'
out=orrery-out
status=0

# The scenarios to fuzz. Each needs faults and load.
set -- 'my scenarios/crash-or-not.json#crash'

# within MINUTES COMMAND...: interrupts the command at the limit, and keeps the status of the first one that fails.
within() {
  limit=$1
  shift
  timeout --foreground --verbose --kill-after=30s "${limit}m" "$@"
  last=$?
  [ "$status" -ne 0 ] || status=$last
}

mkdir -p "$out"
: >"$out/summary.md"
if [ "$#" -gt 0 ]; then
  printf 'Fuzzing did not finish: see the log of the job.\n' >"$out/summary.md"
  # The 10 further minutes are for minimizing.
  within $((minutes + 10)) orrery fuzz "$@" --strict \
    --seeds "${ORRERY_SEEDS:-200}" --time "${minutes}m" --out "$out" --summary "$out/summary.md"
fi

saved=$(find -L "$regressions" -iname '*.json' 2>/dev/null | wc -l)
if [ "$saved" -gt 0 ]; then
  within 11 orrery recheck "$regressions" --time $((600 / saved + 1))s \
    --out "$out/recheck" --junit "$out/recheck.xml" >"$out/recheck.txt" 2>&1
  { printf '\n## Saved failures\n\n' && sed 's/^/    /' "$out/recheck.txt"; } | tee -a "$out/summary.md"
fi

# Every scenario runs with its own seeds, and has to meet its expectations.
within 10 orrery run 'my scenarios' --junit "$out/run.xml" >"$out/run.txt" 2>&1
{ printf '\n## Scenarios\n\n' && sed 's/^/    /' "$out/run.txt"; } | tee -a "$out/summary.md"
exit "$status"
