# Transactions over a store that Raft replicates.
transactions_sources = []
subdir('protocol')
subdir('mutants')
subdir('invariants')
subdir('scenario')
