# What scenarios and diagrams know of the system.
failover_sources += files(
  'initial.cpp',
  'labels.cpp',
  'options.cpp',
  'system.cpp',
)
