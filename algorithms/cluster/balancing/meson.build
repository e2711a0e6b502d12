# Load balancers and the backends behind them.
balancing_sources = []
subdir('protocol')
subdir('mutants')
subdir('invariants')
subdir('scenario')
