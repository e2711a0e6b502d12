# Grades each push with GitHub Actions. Set the variable ORRERY_PACKAGE to the URL of Orrery's Debian package.
name: Autograding Tests

on:
  push:
  repository_dispatch:

permissions:
  contents: read

jobs:
  run-autograding-tests:
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --security-opt seccomp=unconfined --cap-add SYS_PTRACE
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - name: Install the language and Orrery
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates curl @PACKAGES@
          curl -fsSL -o /tmp/orrery.deb "${PACKAGE:?the variable ORRERY_PACKAGE is not set}"
          apt-get install -y /tmp/orrery.deb
        env:
          PACKAGE: ${{ vars.ORRERY_PACKAGE }}
      - name: Grade
        run: |
          orrery lab grade --as classroom -o /tmp/grade.json > /tmp/grade.txt || [ $? = 1 ]
          sed 's/^/| /' /tmp/grade.txt  # the prefix keeps a submission's output from being read as a workflow command
          sed 's/^/    /' /tmp/grade.txt >> "$GITHUB_STEP_SUMMARY"
          mkdir -p results && cp /tmp/grade.json results/
      - uses: actions/upload-artifact@v7
        with:
          name: results
          path: results/
      - name: Require full points
        run: |
          grep -q '^  "status": "pass"' results/grade.json
