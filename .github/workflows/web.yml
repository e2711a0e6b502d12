# The simulator as a web page, in a browser: built and clicked through when the page or a lesson changes, and each night,
# since everything that it compiles may break it. It takes longer than a push should wait for.
#
# Where GitHub Pages is on (Settings, Pages, Source: GitHub Actions), the default branch publishes the page, the site
# for students under class/, and the manual under manual/.
name: web

on:
  push:
    paths: ["tools/web/**", "tools/teach/web/**", "tools/teach/pages/**", "tools/docs/**", "scenarios/**",
      ".github/workflows/web.yml"]
  schedule:
    - cron: "41 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  web:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 120
    permissions:
      contents: read
      pages: read
    outputs:
      address: ${{ steps.pages.outputs.base_url }}
    steps:
      - name: Install git
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
      - name: Trust the checkout
        run: git config --global --add safe.directory "$PWD"
      - uses: ./.github/actions/compiler-cache
        with:
          name: web
      - uses: ./.github/actions/toolchain
      - name: Ask where it is published
        id: pages
        if: github.ref == format('refs/heads/{0}', github.event.repository.default_branch)
        continue-on-error: true  # without Pages it is built and tested all the same
        uses: actions/configure-pages@v6
      - name: Build and test the page
        run: .ci/run web
        env:
          ALL: 1  # compare the digests of all scenarios
          ORRERY_PUBLISHED: ${{ steps.pages.outputs.base_url && format('{0}/', steps.pages.outputs.base_url) }}
      - name: Make the site for students
        if: steps.pages.outputs.base_url
        run: |
          tools/run
          build/tools/orrery catalogue scenarios --for students -o site
          mkdir public
          cp -r site public/class
          cp build-web/orrery.html public/index.html
          cp build-web/orrery.html public/orrery.html
      - name: Build the manual
        if: steps.pages.outputs.base_url
        run: |
          apt-get install -y --no-install-recommends mkdocs mkdocs-material
          tools/build-all --no-web
          tools/dev/manual_site.py build/tools/orrery public/manual --source "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_SHA"
      - if: steps.pages.outputs.base_url
        uses: actions/upload-pages-artifact@v5
        with:
          path: public

  publish:
    needs: web
    if: needs.web.outputs.address
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    concurrency: pages
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
