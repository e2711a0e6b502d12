# Placements in a world: keys on nodes, and what moves.
placement_sources = []
subdir('protocol')
subdir('mutants')
subdir('invariants')
subdir('scenario')
