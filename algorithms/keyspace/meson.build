# The state machine of `orrery serve`, and what tests it in the simulator.
keyspace_sources = []
subdir('protocol')
subdir('mutants')
subdir('reference')
subdir('invariants')
subdir('scenario')
