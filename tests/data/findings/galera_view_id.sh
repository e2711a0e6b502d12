#!/bin/bash
# Shows without Orrery that a Galera node can mistake its current view for a view of its previous incarnation.
# Usage: galera_view_id.sh EMPTY_DIRECTORY [PROVIDER]. It needs mariadbd and rsync, and uses ports 14561 to 14583 of 127.0.0.1.
set -eu
cd "$1"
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

start 1 --wsrep-new-cluster
await 1 'ready for connections'
for node in 2 3; do
  start $node
  await $node 'JOINED -> SYNCED'
done

# Views are named after the member with the lowest UUID.
read -r first second third < <(grep my_uuid n?/gvwstate.dat | LC_ALL=C sort -k 2 | cut -c 2 | xargs)
crash "$first"
crash "$third"
await "$second" 'primary = no.*memb_num = 1'

# The first node forms a view alone, and then one with the second. Neither is primary, so neither is saved.
kill -STOP "${pids[second]}"
start "$first"
await "$first" 'primary = no.*memb_num = 1'
kill -CONT "${pids[second]}"
await "$first" 'primary = no.*memb_num = 2'

# Its next incarnation uses the same two view numbers.
crash "$first"
start "$first"
await "$first" 'failed to form singleton view'
