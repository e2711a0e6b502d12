# Builds the project and runs ci.sh. Orrery comes from subprojects/orrery.wrap, or from the package at ORRERY_URL
# below or in the repository variable ORRERY_PACKAGE. That package must be built on the release of this job's container.
name: @NAME@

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
          needed="Set ORRERY_URL in this workflow, or the variable ORRERY_PACKAGE, which forks do not get, to the package"
          needed="$needed that Orrery's tools/package builds on Debian 13. Or put Orrery's Git URL in subprojects/orrery.wrap."
          PACKAGE=${ORRERY_URL:-$PACKAGE}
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
          ORRERY_URL: ""  # pull requests from forks need this or the wrap file, because they get no variables
          PACKAGE: ${{ vars.ORRERY_PACKAGE }}
        working-directory: @WHERE@
      - uses: actions/cache/restore@v6
        with:
          path: ~/.cache/ccache
          key: ccache-${{ github.sha }}
          restore-keys: ccache-
      - name: Build
        run: meson setup build && meson compile -C build
        working-directory: @WHERE@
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
        working-directory: @WHERE@
      - name: Publish the summary
        if: always()
        run: |
          [ ! -f orrery-out/summary.md ] || cat orrery-out/summary.md >>"$GITHUB_STEP_SUMMARY"
        working-directory: @WHERE@
      - name: Keep the failures, their diagrams and the JUnit reports
        if: always()
        uses: actions/upload-artifact@v7
        with:
          name: orrery-out
          path: @FOUND@
