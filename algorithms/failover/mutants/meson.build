# The seeded bugs.
failover_sources += files(
  'mutants.cpp',
)
