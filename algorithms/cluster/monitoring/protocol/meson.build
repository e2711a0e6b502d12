# The nodes and their handlers.
monitoring_sources += files(
  'damping.cpp',
  'metrics.cpp',
  'monitor.cpp',
)
