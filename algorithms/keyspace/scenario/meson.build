# What scenarios and diagrams know of the system.
keyspace_sources += files(
  'client.cpp',
  'system.cpp',
  'workload.cpp',
)
