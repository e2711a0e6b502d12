# Set-up shared by the scripts that build or lint the web page. Source it after tools/dev/setup.sh.
# shellcheck shell=bash

page=${root:?source tools/dev/setup.sh first}/tools/teach/web/page

# provide_page_packages: Node.js and the npm packages of the page.
provide_page_packages() {
  command -v npm >/dev/null || ensure_packages nodejs npm
  command -v npm >/dev/null || { say "not found: npm"; exit 2; }
  [ ! -d "$page/node_modules" ] || [ "$page/package-lock.json" -nt "$page/node_modules" ] || return 0
  say "installing the npm packages of the page"
  (cd -- "$page" && npm ci --no-audit --no-fund --loglevel=error >&2) && touch "$page/node_modules"
}

# build_page FOLDER [LEVEL]: compiles the simulator to WebAssembly, and writes FOLDER/orrery.html. FOLDER is below the
# root. LEVEL, such as -O0, replaces the usual optimization.
build_page() (
  local folder=$root/$1 tool
  exec 9<"$page"
  flock --nonblock 9 || { say "waiting for another build of the web page" && flock 9; }
  ensure_packages emscripten ninja-build python3 libfmt-dev nlohmann-json3-dev libxxhash-dev
  provide_page_packages
  for tool in em++ ninja python3 node; do
    command -v "$tool" >/dev/null || { say "not found: $tool"; exit 2; }
  done
  export NODE_PATH=/usr/share/nodejs${NODE_PATH:+:$NODE_PATH}  # the linker's own scripts look for acorn there
  python3 "$root/tools/teach/web/wasm/ninja_file.py" "$root" "$folder" "${@:2}"
  compile "$1"
  say "putting the page together: less than a minute"
  cd -- "$root" && node "$page/build.js" "$folder" scenarios "$folder/orrery.html"
)
