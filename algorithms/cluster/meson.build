subdir('monitoring')
subdir('balancing')

# The whole: balancers, backends, a store behind them, and who watches.
cluster_sources = []
subdir('scenario')
