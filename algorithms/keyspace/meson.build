# The state machine of `orrery serve`.
keyspace_sources = files(
  'keyspace.cpp',
  'system.cpp',
)
