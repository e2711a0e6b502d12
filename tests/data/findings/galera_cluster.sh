# Functions for the scripts that reproduce Galera bugs without Orrery. They run up to three nodes in the current directory,
# on ports 14561 to 14583 of 127.0.0.1, with the library in the script's second argument.
# shellcheck shell=bash
provider=${2:-/usr/lib/galera/libgalera_smm.so}
pids=()
trap 'kill -KILL "${pids[@]}" 2> /dev/null' EXIT

start() {
  local options="gcache.size=4M;gmcast.listen_addr=tcp://127.0.0.1:1456$1;ist.recv_addr=127.0.0.1:1457$1"
  mkdir -p "n$1/mysql"
  : > "n$1.log"
  mariadbd --no-defaults --user="$(id -un)" --datadir="$PWD/n$1" --socket="$PWD/n$1.sock" --skip-networking \
    --skip-grant-tables --skip-ssl --innodb-log-file-size=8M --binlog-format=ROW --wsrep-on \
    --wsrep-sst-receive-address="127.0.0.1:1458$1" \
    --wsrep-provider="$provider" --wsrep-provider-options="$options;${GALERA_OPTIONS:-}" --wsrep-node-address=127.0.0.1 \
    --wsrep-cluster-address=gcomm://127.0.0.1:14561,127.0.0.1:14562,127.0.0.1:14563 "${@:2}" >> "n$1.log" 2>&1 &
  pids[$1]=$!
}

crash() {
  kill -KILL "${pids[$1]}"
  wait "${pids[$1]}" 2> /dev/null || true
  unset "pids[$1]"
}

await() {
  for _ in {1..450}; do
    grep -m 1 "$2" "n$1.log" && return
    sleep 0.2
  done
  echo "n$1 did not log: $2"
  return 1
}
