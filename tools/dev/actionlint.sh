# Provides actionlint, the linter for GitHub workflows, which Debian does not package. Source it after setup.sh.
# shellcheck shell=bash

# provide_actionlint: puts actionlint on PATH, installing it from conda-forge with micromamba the first time.
# If that is not possible, it prints why and still succeeds: the test that needs actionlint then reports a skip.
provide_actionlint() {
  local prefix=${root:?source tools/dev/setup.sh first}/build-programs-conda/actionlint output
  command -v actionlint >/dev/null && return 0
  if [ ! -x "$prefix/bin/actionlint" ]; then
    if ! command -v micromamba >/dev/null; then
      say "actionlint is not installed, and installing it needs micromamba"
      return 0
    fi
    say "installing actionlint from conda-forge"
    rm -rf -- "$prefix"  # micromamba refuses what an interrupted installation left behind
    if ! output=$(micromamba create --yes --quiet --prefix "$prefix" --channel conda-forge actionlint 2>&1); then
      say "could not install actionlint: $output"
      return 0
    fi
  fi
  export PATH=$prefix/bin:$PATH
}
