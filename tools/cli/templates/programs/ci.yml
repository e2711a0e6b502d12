# Fuzzes the scenario of @NAME@. Orrery is installed from the URL in the repository variable ORRERY_PACKAGE.
name: @NAME@

on:
  push:
  pull_request:

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-latest
    container:
      image: @RELEASE@
      # The first line lets Orrery intercept system calls, and the second lets it give each node its own mounts.
      # Nodes keep their files in /dev/shm, which Docker limits to 64 MB by default.
      options: >-
        --security-opt seccomp=unconfined --cap-add SYS_PTRACE
        --security-opt apparmor=unconfined --cap-add SYS_ADMIN
        --shm-size 4g
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - name: Install the servers and Orrery
        run: |
          apt-get update
          apt-get install -y --no-install-recommends @INSTALLED@
          curl -fsSL -o /tmp/orrery.deb "${PACKAGE:?the variable ORRERY_PACKAGE of this repository is not set}"
          apt-get install -y /tmp/orrery.deb@DEPENDENCIES@
        env:
          PACKAGE: ${{ vars.ORRERY_PACKAGE }}
        working-directory: @WHERE@
      - name: Check that the saved failures in regressions/ stay fixed
        run: |
          [ ! -d @FOLDER@/regressions ] || orrery recheck @FOLDER@/regressions --out orrery-out
        working-directory: @WHERE@
      - name: Fuzz
        run: |
          orrery fuzz @FOLDER@/scenario.json --seeds "$SEEDS" --out orrery-out
        env:
          SEEDS: ${{ vars.ORRERY_SEEDS || '200' }}
        working-directory: @WHERE@
      - name: Keep the failures and their diagrams
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: orrery-out
          path: @FOUND@
