# What scenarios and diagrams know of the system.
cluster_sources += files(
  'store.cpp',
  'system.cpp',
)
