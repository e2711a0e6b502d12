# Primary and backups, and the monitors that replace a primary.
failover_sources = []
subdir('protocol')
subdir('mutants')
subdir('reference')
subdir('invariants')
subdir('scenario')
