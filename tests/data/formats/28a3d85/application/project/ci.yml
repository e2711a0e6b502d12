# Fuzzes the scenario of project. Orrery is installed from the URL in the repository variable ORRERY_PACKAGE.
name: project

on:
  push:
  pull_request:

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-latest
    container:
      image: debian:12
      # The first line lets Orrery intercept system calls, and the second lets it give each node its own mounts.
      # Nodes keep their files in /dev/shm, which Docker limits to 64 MB by default.
      options: >-
        --security-opt seccomp=unconfined --cap-add SYS_PTRACE
        --security-opt apparmor=unconfined --cap-add SYS_ADMIN
        --shm-size 4g
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - name: Install the servers and Orrery
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates curl python3
          curl -fsSL -o /tmp/orrery.deb "${PACKAGE:?the variable ORRERY_PACKAGE of this repository is not set}"
          apt-get install -y /tmp/orrery.deb
        env:
          PACKAGE: ${{ vars.ORRERY_PACKAGE }}
        working-directory: "."
      - name: Fuzz
        run: |
          orrery fuzz project/scenario.json --seeds "$SEEDS" --out orrery-out
        env:
          SEEDS: ${{ vars.ORRERY_SEEDS || '200' }}
        working-directory: "."
      - name: Keep the failures and their diagrams
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: orrery-out
          path: "orrery-out"
