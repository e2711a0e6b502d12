# Locks: leases and Redlock, and the lock services on Raft.
locking_sources = []
subdir('protocol')
subdir('mutants')
subdir('reference')
subdir('invariants')
subdir('scenario')
