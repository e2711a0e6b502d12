name: Toolchain
description: Installs GCC 16, CMake 4.4 and Node.js 26, and micromamba for other programs that Debian does not package.

runs:
  using: composite
  steps:
    - run: apt-get install -y --no-install-recommends bzip2
      shell: bash
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    - run: tools/dev/toolchain
      shell: bash
