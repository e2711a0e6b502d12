# Once a week, runs the stages of .ci/run that are too slow for every push. The stage `web` is in web.yml.
name: stages

on:
  schedule:
    - cron: "23 1 * * 6"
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
        stage: [sanitize, lint-all, package, wrap, swarms, cpython, clusters, images, machines, databases, clients, site]
    steps:
      - name: Install git
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0  # lint-all and wrap need the history
      - name: Trust the checkout
        run: git config --global --add safe.directory "$PWD"
      - name: Install micromamba  # .ci/run uses it for programs that Debian does not package
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Run the stage
        run: .ci/run ${{ matrix.stage }}
      - name: Keep what the swarms found
        if: failure() && matrix.stage == 'swarms'
        uses: actions/upload-artifact@v7
        with:
          name: swarms
          path: |
            build-swarms
            !build-swarms/**/journal.jsonl
