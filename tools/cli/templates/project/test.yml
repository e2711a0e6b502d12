# Builds the project and runs ci.sh. Orrery comes from subprojects/orrery.wrap, or from the package at the URL in the
# repository variable ORRERY_PACKAGE. That package must be built on the release of this job's container.
name: test

on:
  push:
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    container: gcc:16-trixie
    timeout-minutes: 90
    steps:
      - name: Install what the build needs
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates curl git meson ninja-build pkg-config python3 \
            ccache doctest-dev libfmt-dev nlohmann-json3-dev libcli11-dev libxxhash-dev nettle-dev zlib1g-dev libpcre2-dev \
            libarchive-dev liblua5.1-0-dev libnghttp2-dev libpugixml-dev libunistring-dev libyaml-dev
      - uses: actions/checkout@v7
      - name: Install Orrery
        run: |
          needed="Set the repository variable ORRERY_PACKAGE to the URL of the package that Orrery's tools/package builds"
          needed="$needed on Debian 13, or put Orrery's Git URL in subprojects/orrery.wrap."
          if [ -n "$PACKAGE" ]; then
            if ! curl -fsSL -o /tmp/orrery.deb "$PACKAGE" || ! apt-get install -y /tmp/orrery.deb; then
              printf '%s\n' "Orrery could not be installed. $needed" >&2
              exit 1
            fi
          elif [ ! -f subprojects/orrery.wrap ] && [ ! -d subprojects/orrery ] && ! pkg-config --exists orrery; then
            printf '%s\n' "This job lacks Orrery. $needed" >&2
            exit 1
          fi
        env:
          PACKAGE: ${{ vars.ORRERY_PACKAGE }}
      - uses: actions/cache/restore@v6
        with:
          path: ~/.cache/ccache
          key: ccache-${{ github.sha }}
          restore-keys: ccache-
      - name: Build
        run: meson setup build && meson compile -C build
      # Saved before the tests, so that a failing job fills the cache too.
      - uses: actions/cache/save@v6
        with:
          path: ~/.cache/ccache
          key: ccache-${{ github.sha }}
      - name: Fuzz
        run: |
          sh ci.sh
        env:
          ORRERY_SEEDS: ${{ vars.ORRERY_SEEDS }}
          ORRERY_MINUTES: ${{ vars.ORRERY_MINUTES }}
      - name: Publish the summary
        if: always()
        run: |
          [ ! -f orrery-out/summary.md ] || cat orrery-out/summary.md >>"$GITHUB_STEP_SUMMARY"
      - name: Keep the failures, their diagrams and the JUnit reports
        if: always()
        uses: actions/upload-artifact@v7
        with:
          name: orrery-out
          path: orrery-out/
