# The seeded bugs.
keyspace_sources += files(
  'mutants.cpp',
)
