#!/usr/bin/env bash
# Merges the reports of fuzz.sbatch's tasks into report.json, summary.md and junit.xml in OUT. Exits as orrery merge does.
#SBATCH --job-name=orrery-merge
#SBATCH --output=orrery-merge-%j.log
set -euo pipefail
out="${OUT:-fuzz-out}"
exec "${ORRERY:-build/tools/orrery}" merge "$out"/shard-*/report.json --json --summary "$out/summary.md" \
  --junit "$out/junit.xml" > "$out/report.json"
