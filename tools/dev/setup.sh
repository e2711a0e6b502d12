# Set-up shared by tools/run and tools/test, which source it: install what is missing, configure, build.
# Everything here is idempotent and speaks on stderr only, so that results on stdout stay clean.
# shellcheck shell=bash

root=$(CDPATH='' cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.." && pwd -P)
# shellcheck disable=SC2034  # the package lists are for the scripts that source this file
packages_base=(g++ meson ninja-build pkg-config python3 libfmt-dev nlohmann-json3-dev libcli11-dev libxxhash-dev nettle-dev
  zlib1g-dev libyaml-dev libpcre2-dev libnghttp2-dev libarchive-dev liblua5.1-0-dev libunistring-dev libpugixml-dev
  graphviz fonts-liberation
  poppler-utils  # joins the pages of a PDF
  fonts-dejavu-core)  # for the ticks and crosses of diagrams
# shellcheck disable=SC2034
packages_test=(doctest-dev git python3-jsonschema python3-yaml)
gcc_version=16
# shellcheck disable=SC2034
node_version=26
package_options=(-Db_staticpic=true --prefix=/usr)
export CCACHE_BASEDIR=${CCACHE_BASEDIR-$root}  # so that clones and worktrees share compiled objects

say() { printf 'orrery: %s\n' "$*" >&2; }

# as_root COMMAND... : runs it as root. Fails where that is not possible.
as_root() {
  if [ "$(id -u)" -eq 0 ]; then
    "$@"
  elif command -v sudo >/dev/null; then
    sudo "$@"
  else
    say "installing needs root, and there is no sudo"
    return 1
  fi
}

apt_get() {
  as_root env DEBIAN_FRONTEND=noninteractive apt-get -qq -o Dpkg::Use-Pty=0 "$@" >&2
}

# apt_install PACKAGE... : from the lists at hand if they know the packages and are fresh enough, else after an update.
apt_install() {
  if apt-cache show "$@" >/dev/null 2>&1 && apt_get install -y --no-install-recommends "$@"; then
    return 0
  fi
  say "updating the package lists"
  apt_get update && apt_get install -y --no-install-recommends "$@"
}

# ensure_packages PACKAGE... : installs those that are missing. Without apt, or when it fails, names them and goes on.
ensure_packages() {
  local package missing=()
  if ! command -v apt-get >/dev/null || ! command -v dpkg-query >/dev/null; then
    say "no apt here; needed are (by their Debian names): $*"
    return 0
  fi
  for package in "$@"; do
    # shellcheck disable=SC2016  # dpkg-query's own format, not a variable of the shell
    [ "$(dpkg-query -W -f='${db:Status-Status}' "$package" 2>/dev/null)" = installed ] || missing+=("$package")
  done
  [ ${#missing[@]} -eq 0 ] && return 0
  say "installing: ${missing[*]}"
  apt_install "${missing[@]}" || say "could not install: ${missing[*]}; going on with what is here"
}

# default_compiler: CXX if the caller set it, else the first g++ that is new enough; empty if there is none.
default_compiler() {
  local candidate version
  if [ -n "${CXX-}" ] && command -v "${CXX##* }" >/dev/null; then
    printf '%s\n' "$CXX"
    return 0
  fi
  for candidate in g++ "g++-$gcc_version"; do
    version=$("$candidate" -dumpversion 2>/dev/null) || continue
    [ "${version%%.*}" -lt "$gcc_version" ] || { printf '%s\n' "$candidate"; return 0; }
  done
}

# is_in_apt PACKAGE
is_in_apt() { [ -n "$(apt-cache madison "$1" 2>/dev/null)" ]; }

# clang_version: 22, or the newest that an older distribution has.
clang_version() {
  local version
  for version in 22 21 20 19; do
    if command -v "clang++-$version" >/dev/null || is_in_apt "clang-$version"; then break; fi
  done
  echo "$version"
}

# find_clang: the command of a Clang that uses the standard library of the default g++; empty if there is none.
find_clang() {
  local clang gcc
  clang=clang++-$(clang_version)
  gcc=$(CXX='' default_compiler)
  command -v "$clang" >/dev/null && [ -n "$gcc" ] || return 0
  printf '%s\n' "$clang --gcc-install-dir=$(dirname -- "$("$gcc" -print-libgcc-file-name)")"
}

# ensure_clang: with the runtime of its sanitizers.
ensure_clang() { ensure_packages "clang-$(clang_version)" "libclang-rt-$(clang_version)-dev"; }

# require_tools: exits with 2 if one of the programs that everything needs is not there.
require_tools() {
  local tool missing=()
  for tool in meson ninja dot python3; do
    command -v "$tool" >/dev/null || missing+=("$tool")
  done
  if [ -z "$(default_compiler)" ] && is_in_apt "g++-$gcc_version"; then ensure_packages "g++-$gcc_version"; fi
  [ -n "$(default_compiler)" ] || missing+=("GCC $gcc_version or later (see tools/docs/how-to/install.md#compiler)")
  if [ ${#missing[@]} -gt 0 ]; then
    say "not found: ${missing[*]}"
    exit 2
  fi
}

# optional_libraries: the versions of what not every build has, a line each: where tools/run has built, they may have come
# since.
optional_libraries() {
  local library package
  for library in raft libmemcached opendht; do
    printf '%s\n' "$library $(pkg-config --modversion "$library" 2>/dev/null)"
  done
  for package in "${packages_test[@]}"; do
    # shellcheck disable=SC2016
    printf '%s\n' "$package $(dpkg-query -W -f='${Version}' "$package" 2>/dev/null)"
  done
}

# configure FOLDER COMPILER [MESON OPTION...] : a Meson build folder below the root. Configured again from nothing when
# the place, the compiler, Meson or the options are not those of the last time.
configure() (
  local folder=$root/$1 compiler=$2 launcher=() linker=${CXX_LD-} wanted
  shift 2
  mkdir -p -- "$folder" && exec 9<"$folder" || return 1
  flock --nonblock 9 || { say "waiting for another build in ${folder##*/}/" && flock 9; }  # as build.py locks it
  [[ $* == *-Doptimization* ]] || set -- -Doptimization=g "$@"  # see meson.build
  # CI packages the objects that it tests.
  if [ "${CI-}" = true ] && [ "$folder" = "$root/build" ]; then set -- "${package_options[@]}" "$@"; fi
  [[ $* == *b_staticpic* ]] || set -- -Db_staticpic=false "$@"  # what is not installed can be quicker
  # A compiler that is newer than this code may warn of more: that stops our CI, and nobody else.
  [ "${CI-}" != true ] || set -- -Dwerror=true "$@"
  [ -n "$linker" ] || ! command -v ld.gold >/dev/null || linker=gold  # Debian's binutils have it; half the linking
  command -v ccache >/dev/null && [ "${compiler%% *}" != ccache ] && launcher=(ccache)
  wanted=$(printf '%s\n' "$root" "${launcher[*]} $compiler $linker" "$(${compiler} --version | head -n 1)" \
    "$(meson --version)" "$*" components.ini)
  if [ -f "$folder/build.ninja" ] && [ "$(cat -- "$folder/configured-for" 2>/dev/null)" = "$wanted" ]; then
    # What is compiled stays; what they are for joins it.
    [ "$(cat -- "$folder/optional-libraries" 2>/dev/null)" = "$(optional_libraries)" ] && return 0
    say "configuring ${folder##*/} with the libraries that have come or gone"
    meson setup --reconfigure "$folder" "$root" >"$folder/configure.log" 2>&1 || { cat -- "$folder/configure.log" >&2; return 1; }
    optional_libraries >"$folder/optional-libraries"
    return 0
  fi
  if [ -d "$folder" ] && [ ! -d "$folder/meson-private" ] && [ -n "$(ls -A -- "$folder")" ]; then
    say "$folder is in the way: it is not a build folder of Meson"
    exit 2
  fi
  say "configuring ${folder##*/} ($compiler${*:+ $*})"
  find "$folder/" -mindepth 1 -delete  # the directory stays, with its lock
  mkdir -- "$folder/meson-private"
  # Only the program in `build` starts without components.
  echo '[properties]' >"$folder/components.ini"
  [ "$folder" != "$root/build" ] || echo 'orrery_components = []' >>"$folder/components.ini"
  if ! env CXX="${launcher[*]} $compiler" ${linker:+CXX_LD="$linker"} \
    meson setup --native-file "$root/tools/dev/with_tests.ini" --native-file "$folder/components.ini" \
    "$@" "$folder" "$root" >"$folder/configure.log" 2>&1; then
    cat -- "$folder/configure.log" >&2
    say "configuring failed"
    return 1
  fi
  printf '%s\n' "$wanted" >"$folder/configured-for"
  optional_libraries >"$folder/optional-libraries"
)

# compile FOLDER [TARGET...] [--add=COMPONENT...] : builds the targets (all of them by default), with these components
# in the program besides those that it has. JOBS=N limits the parallel jobs.
compile() {
  say "building in $1/"
  python3 "$root/tools/dev/build.py" "$root/$1" "${@:2}" || { say "building $1 failed"; return 1; }
}
