# Raft. The headers in this directory are public.
raft_sources = []
subdir('protocol')
subdir('mutants')
subdir('reference')
subdir('invariants')
subdir('scenario')
