# Set-up shared by the scripts that build or lint the web page and the npm package. Source it after tools/dev/setup.sh.
# shellcheck shell=bash

page=${root:?source tools/dev/setup.sh first}/tools/teach/web/page
wasm_tools=$root/build-wasm-tools

# provide_page_packages: the npm packages of the page. Exits with 2 if Node.js is too old.
provide_page_packages() {
  local version
  version=$(node -p 'parseInt(process.versions.node)' 2>/dev/null) || version=0
  if [ "$version" -lt "${node_version:?}" ] || ! command -v npm >/dev/null; then
    say "not found: Node.js $node_version or later, with npm"
    exit 2
  fi
  [ ! -d "$page/node_modules" ] || [ "$page/package-lock.json" -nt "$page/node_modules" ] || return 0
  say "installing the npm packages of the page"
  (cd -- "$page" && npm ci --no-audit --no-fund --loglevel=error >&2) && touch "$page/node_modules"
}

# provide_emscripten: puts em++ on PATH. It comes from conda-forge, because Debian 12's lacks much of the C++23 library.
provide_emscripten() {
  local prefix=$wasm_tools/emscripten-4.0.9
  if [ ! -e "$prefix/installed" ]; then
    command -v micromamba >/dev/null ||
      { say "not found: micromamba (https://mamba.readthedocs.io), which installs Emscripten for the WebAssembly build"; exit 2; }
    say "installing Emscripten from conda-forge"
    rm -rf -- "$prefix"  # micromamba refuses what an interrupted installation left behind
    micromamba create --yes --prefix "$prefix" --channel conda-forge emscripten=4.0.9 >/dev/null || exit 2
    touch "$prefix/installed"
  fi
  PATH=$prefix/bin:$PATH
}

# provide_library_sources: unpacks the distribution's sources of Lua, Nettle and zlib, which have no WebAssembly packages.
# It keeps package lists of its own, so it needs neither root nor `deb-src` lines.
provide_library_sources() {
  [ ! -d "$wasm_tools/libraries" ] || return 0
  local work=$wasm_tools/download name apt
  say "downloading the sources of Lua, Nettle and zlib"
  rm -rf -- "$work"
  mkdir -p -- "$work"/{lists/partial,sources,libraries}
  cat /etc/apt/sources.list /etc/apt/sources.list.d/*.list 2>/dev/null | sed -n 's/^deb /deb-src /p' >"$work/sources.list" || true
  sed -s "s/^Types:.*/Types: deb-src/; \$G" /etc/apt/sources.list.d/*.sources >"$work/sources/all.sources" 2>/dev/null || true
  apt=(apt-get -qq -o Dir::Etc::SourceList="$work/sources.list" -o Dir::Etc::SourceParts="$work/sources"
    -o Dir::State::Lists="$work/lists" -o Dir::Cache="$work" -o APT::Sandbox::User="$(id -un)")
  "${apt[@]}" update >&2 || true  # other repositories may have no sources
  for name in lua5.1 nettle zlib; do
    (cd -- "$work" && "${apt[@]}" source --download-only "$name" && dpkg-source -x "$name"_*.dsc "libraries/$name") >"$work/log" 2>&1 ||
      { say "could not get the source of $name: $(cat -- "$work/log")"; exit 2; }
  done
  # What their own builds would generate.
  cp /usr/include/nettle/version.h "$work/libraries/nettle/"
  echo '#define DEB_HOST_MULTIARCH ""' >"$work/libraries/lua5.1/src/lua5.1-deb-multiarch.h"
  mv -- "$work/libraries" "$wasm_tools/"
  rm -rf -- "$work"
}

# build_wasm FOLDER [LEVEL]: compiles Orrery to WebAssembly. FOLDER is below the root. LEVEL, such as -O0, replaces the
# usual optimization.
build_wasm() (
  exec 9<"$page"
  flock --nonblock 9 || { say "waiting for another WebAssembly build" && flock 9; }
  ensure_packages dpkg-dev ninja-build python3 libcli11-dev libfmt-dev nettle-dev nlohmann-json3-dev libxxhash-dev
  provide_page_packages
  provide_emscripten
  provide_library_sources
  python3 "$root/tools/teach/web/wasm/ninja_file.py" "$root" "$root/$1" "$wasm_tools/libraries" "${@:2}"
  compile "$1"
)

# build_page FOLDER [LEVEL]: as build_wasm, and then writes FOLDER/orrery.html.
build_page() {
  build_wasm "$@"
  say "putting the page together: less than a minute"
  (cd -- "$root" && node "$page/build.js" "$root/$1" scenarios "$root/$1/orrery.html")
}
