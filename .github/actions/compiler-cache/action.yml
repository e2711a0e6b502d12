name: Compiler cache
description: Keeps ccache's objects and the results of clang-tidy between the runs of a job.

inputs:
  name:
    description: Jobs with the same name share a cache, so they should build with the same compiler and options.
    required: true

runs:
  using: composite
  steps:
    # Before the first build: a build directory that was configured without ccache would be built again.
    - run: apt-get install -y --no-install-recommends ccache
      shell: bash
    - run: echo CCACHE_MAXSIZE=500M >> "$GITHUB_ENV"
      shell: bash
    - uses: actions/cache@v6
      with:
        path: |
          ~/.cache/ccache
          ~/.cache/orrery-lint
        key: compiler/${{ inputs.name }}/${{ github.sha }}
        restore-keys: compiler/${{ inputs.name }}/
