# A tag such as v0.2.0 publishes a GitHub release with a package for each Debian and Ubuntu release that the README
# names, the archive for any Linux, the npm package and the container image.
# File names have no version, so releases/latest/download/NAME is a stable address.
# Started by hand on a branch, it builds and tests the same files without publishing them.
name: release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  package:
    runs-on: ubuntu-latest
    container: ${{ matrix.distribution }}:${{ matrix.version }}
    timeout-minutes: 120
    strategy:
      matrix:
        include:
          - {distribution: debian, version: "12"}
          - {distribution: debian, version: "13"}
          - {distribution: ubuntu, version: "24.04"}
    env:
      SYSTEM: ${{ matrix.distribution }}-${{ matrix.version }}
    steps:
      - name: Install git
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
      - name: Trust the checkout
        run: git config --global --add safe.directory "$PWD"
      - uses: ./.github/actions/toolchain
      - name: Build the package
        run: |
          tools/package | tail -n 2 >built
          { read -r archive && read -r package; } <built
          mkdir dist
          cp "$package" "dist/orrery_${SYSTEM}_$(dpkg-deb --field "$package" Architecture).deb"
          if [ "$SYSTEM" = debian-12 ]; then
            cp "$archive" dist/
            cp "$(tools/web/pack | tail -n 1)" dist/orrery_npm.tgz
          fi
      - name: Install the package
        run: apt-get install -y --no-install-recommends ./dist/*.deb
      - name: Run the installed program
        run: cd / && orrery run leader-crash
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ env.SYSTEM }}
          path: dist
          if-no-files-found: error

  image:
    needs: package
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: debian-12
          path: build-image
      - name: Build, test and save the image
        run: |
          docker build -t orrery:latest -f tools/cluster/Dockerfile build-image
          docker run --rm orrery:latest fuzz /scenarios/raft/chaos.json --seeds 1..300 --out /out
          docker save orrery:latest | gzip > orrery_image_amd64.tar.gz
      - uses: actions/upload-artifact@v7
        with:
          name: image
          path: orrery_image_amd64.tar.gz
          if-no-files-found: error

  publish:
    needs: [package, image]
    if: github.ref_type == 'tag'
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          path: dist
          merge-multiple: true
      - name: Write the checksums
        run: sha256sum orrery_* > SHA256SUMS
        working-directory: dist
      - name: Publish the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          if gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" dist/* --clobber
          else
            gh release create "$GITHUB_REF_NAME" dist/* --verify-tag --generate-notes
          fi
