# Runs @FOLDER@/ci.sh. Orrery is unpacked from ORRERY_URL below, or else from the repository variable ORRERY_ARCHIVE.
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
      image: @RELEASE@@GITHUB_PRIVILEGES@
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - name: Install @SOFTWARE@
        run: |
          apt-get update
          apt-get install -y --no-install-recommends @INSTALLED@
          url=${ORRERY_URL:-$ARCHIVE}
          curl -fsSL -o /tmp/orrery.tar.gz "${url:?set ORRERY_URL in this workflow, or the variable ORRERY_ARCHIVE, which forks do not get}"
          @GITHUB_COMMANDS@
        env:
          ORRERY_URL: ""  # of Orrery's Linux archive; pull requests from forks need it, because they get no variables
          ARCHIVE: ${{ vars.ORRERY_ARCHIVE }}
        working-directory: @WHERE@
      - name: Fuzz
        run: |
          sh @FOLDER@/ci.sh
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
