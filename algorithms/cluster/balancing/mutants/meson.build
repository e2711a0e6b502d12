# The seeded bugs.
balancing_sources += files(
  'mutants.cpp',
  'mutated_rules.cpp',
)
