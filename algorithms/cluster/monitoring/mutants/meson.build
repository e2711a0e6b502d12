# The seeded bugs.
monitoring_sources += files(
  'mutants.cpp',
  'mutated_rules.cpp',
)
