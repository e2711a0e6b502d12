# The checkers.
keyspace_sources += files(
  'claims.cpp',
)
