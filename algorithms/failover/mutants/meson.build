# The seeded bugs.
failover_sources += files(
  'mutants.cpp',
  'mutated_process.cpp',
  'mutated_rules.cpp',
)
