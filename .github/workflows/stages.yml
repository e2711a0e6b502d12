# Each night, runs in parallel the stages of .ci/run that are too slow for every push. The stage `web` is in web.yml.
name: stages

on:
  schedule:
    - cron: "23 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  stage:
    runs-on: ubuntu-latest
    container:
      image: debian:12
      # Tests run real servers: Orrery intercepts their system calls (first line), gives each node its own mounts
      # (second line) and keeps their files in /dev/shm. --init reaps orphaned processes.
      options: >-
        --security-opt seccomp=unconfined --cap-add SYS_PTRACE
        --security-opt apparmor=unconfined --cap-add SYS_ADMIN
        --shm-size 4g --init
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        stage: [nightly 1/2, nightly 2/2, sanitize 1/6, sanitize 2/6, sanitize 3/6, sanitize 4/6, sanitize 5/6, sanitize 6/6,
          lint-all 1/2, lint-all 2/2, swarms 1/2, swarms 2/2, package, npm, web-core, wrap, cpython, clusters, images,
          machines, databases, clients, site, configurations, presets]
    steps:
      - name: Install git
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0  # lint-all and wrap need the history
      - name: Trust the checkout
        run: git config --global --add safe.directory "$PWD"
      - uses: ./.github/actions/compiler-cache
        with:
          name: ${{ matrix.stage }}
      - uses: ./.github/actions/toolchain
      - name: Run the stage
        run: .ci/run ${{ matrix.stage }}
      - name: Keep what the swarms found
        if: failure() && startsWith(matrix.stage, 'swarms')
        uses: actions/upload-artifact@v7
        with:
          name: swarms-${{ strategy.job-index }}
          path: |
            build-swarms
            !build-swarms/**/journal.jsonl
