# Fuzzes every swarm that tools/dev/swarms lists, in four shards. Each push uses the same seeds, so a new failure was
# caused by that push. Each night uses 20,000 new seeds.
name: fuzz

on:
  push:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
    inputs:
      seeds:
        description: "a range of seeds, such as 1..5000"
        default: "1..5000"

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  fuzz:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - name: Install git
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
      - name: Trust the checkout
        run: git config --global --add safe.directory "$PWD"
      - uses: ./.github/actions/compiler-cache
        with:
          name: fuzz
      - uses: ./.github/actions/toolchain
      - name: Install the hosted library
        run: apt-get install -y --no-install-recommends libraft-dev
      - name: Build
        run: tools/run scenarios/echo/remembers.json
      - name: Choose the seeds
        env:
          EVENT: ${{ github.event_name }}
          REQUESTED: ${{ inputs.seeds }}
          NUMBER: ${{ github.run_number }}
        run: |
          case "$EVENT" in
            schedule) echo "SEEDS=$((NUMBER * 100000 + 1))..$((NUMBER * 100000 + 20000))" ;;
            workflow_dispatch) echo "SEEDS=$REQUESTED" ;;
            *) echo "SEEDS=1..2000" ;;
          esac >> "$GITHUB_ENV"
      - name: Fuzz every swarm
        run: tools/dev/swarms --seeds "$SEEDS" --shard ${{ matrix.shard }}/4
      - name: Keep what was found
        if: always()
        uses: actions/upload-artifact@v7
        with:
          name: shard-${{ matrix.shard }}
          path: |
            build-swarms
            !build-swarms/**/journal.jsonl
          if-no-files-found: error

  report:
    needs: fuzz
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 60
    steps:
      - name: Install git
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
      - name: Trust the checkout
        run: git config --global --add safe.directory "$PWD"
      - uses: ./.github/actions/compiler-cache
        with:
          name: fuzz
      - uses: ./.github/actions/toolchain
      - name: Install the hosted library
        run: apt-get install -y --no-install-recommends libraft-dev
      - name: Build
        run: tools/run scenarios/echo/remembers.json
      - uses: actions/download-artifact@v8
        with:
          path: build-swarms
          pattern: shard-*
          merge-multiple: true
      - name: Merge the shards
        run: |
          status=0
          tools/dev/swarms --merge | tee results.txt || status=$?
          sed 's/^/    /' results.txt >> "$GITHUB_STEP_SUMMARY"
          exit "$status"
      - name: Keep the reports
        if: always()
        uses: actions/upload-artifact@v7
        with:
          name: report
          path: |
            build-swarms/*/report.json
            build-swarms/*/summary.md
