# Node monitors: what nodes measure of themselves, and what is made of it.
monitoring_sources = []
subdir('protocol')
subdir('mutants')
subdir('invariants')
subdir('scenario')
