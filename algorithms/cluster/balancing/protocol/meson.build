# The nodes and their handlers.
balancing_sources += files(
  'backend.cpp',
  'backend_metrics.cpp',
  'backend_store.cpp',
  'balancer.cpp',
  'balancer_watch.cpp',
  'bounded_hash.cpp',
  'client.cpp',
  'least_loaded.cpp',
  'outlier.cpp',
  'peak_ewma.cpp',
  'policy.cpp',
  'rotation.cpp',
  'rules.cpp',
)
