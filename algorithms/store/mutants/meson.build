# The seeded bugs.
store_sources += files(
  'mutants.cpp',
  'mutated_rules.cpp',
)
