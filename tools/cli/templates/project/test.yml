# Builds the testbed, runs its scenarios and checks that fuzzing finds its mutants. Orrery comes from
# subprojects/orrery.wrap, or from the package at the URL in the repository variable ORRERY_PACKAGE.
name: test

on:
  push:
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 30
    steps:
      - name: Install what the build needs
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates curl git g++ meson ninja-build pkg-config python3 \
            libfmt-dev nlohmann-json3-dev libcli11-dev libxxhash-dev nettle-dev zlib1g-dev libpcre2-dev
      - name: Install Orrery
        if: ${{ vars.ORRERY_PACKAGE != '' }}
        run: |
          curl -fsSL -o orrery.deb "$PACKAGE"
          apt-get install -y ./orrery.deb
        env:
          PACKAGE: ${{ vars.ORRERY_PACKAGE }}
      - uses: actions/checkout@v7
      - run: meson setup build
      - run: meson test -C build --print-errorlogs
      - name: Check that the saved failures in regressions/ stay fixed
        run: |
          [ ! -d regressions ] || build/echo recheck regressions
