# Builds Orrery and runs the short CI run on each release that the README names. stages.yml runs the slower checks.
name: test

on:
  push:
  pull_request:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  test:
    runs-on: ubuntu-latest
    container:
      image: ${{ matrix.release }}
      # Tests run real servers: Orrery intercepts their system calls (first line), gives each node its own mounts
      # (second line) and keeps their files in /dev/shm. --init reaps orphaned processes.
      options: >-
        --security-opt seccomp=unconfined --cap-add SYS_PTRACE
        --security-opt apparmor=unconfined --cap-add SYS_ADMIN
        --shm-size 4g --init
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        release: ["debian:12", "debian:13", "ubuntu:24.04"]
    steps:
      - name: Install git
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0  # the history determines which files are linted
      - name: Trust the checkout
        run: git config --global --add safe.directory "$PWD"
      - uses: ./.github/actions/compiler-cache
        with:
          name: ${{ matrix.release }}
      - uses: ./.github/actions/toolchain
      - name: Choose the base commit
        env:
          BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
          DEFAULT_BRANCH: ${{ github.event.repository.default_branch }}
        run: |
          # `before` is all zeros for a new branch or tag, and is not in the clone after a force push.
          if ! git cat-file -e "$BASE^{commit}" 2>/dev/null; then
            BASE=$(git merge-base HEAD~ "origin/$DEFAULT_BRANCH" || git rev-list --max-parents=0 -n 1 HEAD)
          fi
          echo "CI_BASE=$BASE" >> "$GITHUB_ENV"
      - name: Build and run
        run: tools/run
      - name: Test
        run: .ci/run
