# Provides the real servers that the tests run as unmodified binaries. Source it after tools/dev/setup.sh.
# Server packages are unpacked into build-programs/ instead of installed, so no service starts and root is not needed.
# A server that cannot be provided is reported on stderr, and the tests that need it report a skip.
# shellcheck shell=bash

# download_packages DIRECTORY PACKAGE... : downloads the packages, and those of their dependencies that are not
# installed, into DIRECTORY. Passes the caller's array `apt_options` to apt.
download_packages() {
  local directory=$1 plan packages
  shift
  # --reinstall selects installed packages too: redis-server is a relative symlink to a file of redis-tools.
  plan=$(LC_ALL=C apt-get "${apt_options[@]}" --simulate install --reinstall --no-install-recommends "$@") || return 1
  mapfile -t packages < <(sed -n 's/^Inst \([^ ]*\).*/\1/p' <<<"$plan")
  (cd -- "$directory" && apt-get "${apt_options[@]}" download "${packages[@]}")
}

# fetch_packages DIRECTORY PACKAGE... : like download_packages. If the system's package lists are missing or stale, it
# tries again with fresh lists in DIRECTORY, which needs no root and does not take apt's lock.
fetch_packages() {
  local directory=$1 apt_options=(-q)
  download_packages "$@" && return 0
  mkdir -p -- "$directory/lists/partial" "$directory/cache"
  # The system's update hooks maintain the system's files.
  printf '#clear APT::Update::%s;\n' Pre-Invoke Post-Invoke Post-Invoke-Success >"$directory/apt.conf"
  apt_options+=(-c "$directory/apt.conf" -o "Dir::State::Lists=$directory/lists" -o "Dir::Cache=$directory/cache")
  apt-get "${apt_options[@]}" update || true  # one unreachable source need not be the one that has the packages
  download_packages "$@"
}

# write_launchers DIRECTORY DEB : for each program in DEB, writes a script to DIRECTORY/bin that runs the unpacked copy
# with the unpacked libraries. The script sets the library path because a simulated node inherits only PATH.
write_launchers() {
  local directory=$1 program library libraries=''
  for library in "$directory"/unpacked/{usr/,}lib/*-linux-gnu*; do
    [ ! -d "$library" ] || libraries+="${libraries:+:}\$unpacked/${library#"$directory"/unpacked/}"
  done
  while read -r program; do
    cat >"$directory/bin/${program##*/}" <<EOF
#!/bin/sh
unpacked=\${0%/*}/../unpacked
${libraries:+LD_LIBRARY_PATH=$libraries }exec "\$unpacked/$program" "\$@"
EOF
    chmod +x -- "$directory/bin/${program##*/}"
  done < <(dpkg-deb --fsys-tarfile "$2" | tar -t | sed -n 's,^\./\(usr/s\?bin/[^/]\+\)$,\1,p')
}

# unpack_into DIRECTORY PACKAGE... : replaces DIRECTORY with the unpacked packages and a launcher for each of their
# programs. Programs of dependencies (adduser, ip) get no launcher.
unpack_into() {
  local directory=$1 archive package
  shift
  rm -rf -- "$directory"
  mkdir -p -- "$directory/bin" "$directory/download" || return 1
  if ! fetch_packages "$directory/download" "$@" >"$directory/apt.log" 2>&1; then
    tail -n 5 -- "$directory/apt.log" >&2
    return 1
  fi
  for archive in "$directory"/download/*.deb; do
    dpkg-deb --extract "$archive" "$directory/unpacked" || return 1
  done
  for package in "$@"; do
    write_launchers "$directory" "$directory/download/$package"_*.deb || return 1
  done
  rm -rf -- "$directory/download"
}

# unpack_programs PACKAGE... : puts the programs of these Debian packages on PATH without installing them. The result is
# cached until the packages or the OS release change.
unpack_programs() {
  local directory=${root:?source tools/dev/setup.sh first}/build-programs wanted
  if ! command -v apt-get >/dev/null; then
    say "no apt here; the tests use these servers if they are on PATH (Debian names): $*"
    return 0
  fi
  wanted="$* $(grep -s '^PRETTY_NAME=' /etc/os-release || true)"
  if [ "$(cat -- "$directory/packages" 2>/dev/null)" != "$wanted" ]; then
    say "unpacking $*"
    if ! unpack_into "$directory" "$@"; then
      say "could not unpack $*; the tests use these servers if they are on PATH"
      rm -rf -- "$directory"
      return 0
    fi
    printf '%s\n' "$wanted" >"$directory/packages"
  fi
  [[ :$PATH: == *":$directory/bin:"* ]] || export PATH=$directory/bin:$PATH
}

# provide_servers: Redis, nginx, memcached and etcd.
provide_servers() {
  unpack_programs redis-server redis-tools nginx memcached etcd-server
}

# provide_ci_servers: also ZooKeeper, a Java runtime and the Python client. These are installed, because scenarios name
# their files under /usr; they are libraries and start no service. tests/system/findings_test.py needs the versions in
# Debian 12: etcd 3.4.23 and ZooKeeper 3.8.0.
provide_ci_servers() {
  provide_servers
  ensure_packages default-jre-headless libzookeeper-java libslf4j-java python3-kazoo
}
