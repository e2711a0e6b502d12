"""A server restarts and votes again in the same term. See raftos-vote.md."""
import sys

from raftos_cluster import CONTROL, Server, exchange, heartbeats, is_leader, log, servers, write

for name in "abc":
    Server(name)
servers["a"].to_candidate()  # both election timers fire, and a cannot reach b
servers["b"].to_candidate()
exchange("a", "c")
if not CONTROL:
    Server("c")  # a restart with the same files
exchange("b", "c")

leaders = list(filter(is_leader, "ab"))
for name in leaders:
    task = write(name, f"from {name}")
    heartbeats(name, "c")
    print(f"{name} leads term {servers[name].storage.term}; log: {log(name)}; acknowledged: {task.done()}")
sys.exit(len(leaders) > 1)
