# Provides programs that tests use and Debian does not package, from conda-forge. Source it after setup.sh.
# shellcheck shell=bash

# provide_from_conda NAME: puts conda-forge's program NAME on PATH, installing it with micromamba the first time.
# If that is not possible, it prints why and still succeeds: the test that needs the program then reports a skip.
provide_from_conda() {
  local prefix=${root:?source tools/dev/setup.sh first}/build-programs-conda/$1 output
  if [ ! -x "$prefix/bin/$1" ]; then
    if ! command -v micromamba >/dev/null; then
      command -v "$1" >/dev/null || say "$1 is not installed, and installing it needs micromamba"
      return 0
    fi
    say "installing $1 from conda-forge"
    rm -rf -- "$prefix"  # micromamba refuses what an interrupted installation left behind
    if ! output=$(micromamba create --yes --prefix "$prefix" --channel conda-forge "$1" 2>&1 >/dev/null); then
      say "could not install $1: $output"
      return 0
    fi
  fi
  export PATH=$prefix/bin:$PATH
}
