"""A follower is killed between writing its dump and trimming its journal. See pysyncobj-restart.md."""
from pysyncobj_cluster import CONTROL, Server, campaign, disconnect, exchange, finish, settle, write

a, b, c = map(Server, "abc")
campaign("a", "bc")
write("a", 1)
settle("a", "bc")

write("a", 2)
exchange("a", "b")  # c does not get it
a.doTick()  # commits and acknowledges it

b.forceLogCompaction()
b.doTick()  # writes the dump
if CONTROL:
    b.doTick()  # trims the journal
Server("b").doTick()  # a restart with the same files

disconnect("a", "b")  # a fails
disconnect("a", "c")
finish("cb")
