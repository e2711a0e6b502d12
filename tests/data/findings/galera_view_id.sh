#!/bin/bash
# Shows without Orrery that a Galera node can mistake its current view for a view of its previous incarnation.
# Usage: galera_view_id.sh EMPTY_DIRECTORY [PROVIDER]. It needs mariadbd and rsync, and uses ports 14561 to 14583 of 127.0.0.1.
set -eu
# shellcheck source=tests/data/findings/galera_cluster.sh
. "$(dirname "$0")/galera_cluster.sh"
cd "$1"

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
