"""A follower's stale entry counts as a copy of the leader's new one. See raftos-match.md."""
import sys

from raftos_cluster import CONTROL, Server, deliver, exchange, log, servers, take, write

for name in "abc":
    Server(name)
servers["a"].to_candidate()
exchange("a", "b")
exchange("a", "b")
if not CONTROL:
    write("a", "stale")
take("a", "b")  # these messages are lost
take("a", "c")

servers["b"].to_candidate()
exchange("b", "c")
servers["b"].state.heartbeat()
deliver("b", "a")  # a becomes a follower, and its replies are still on their way
task = write("b", "new")
deliver("a", "b")
take("b", "a")  # lost

copies = sum("new" in log(name) for name in "abc")
print(f"acknowledged: {task.done()}; logs: {[log(name) for name in 'abc']}")
sys.exit(task.done() and copies < 2)
