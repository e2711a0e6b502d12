# The seeded bugs.
transactions_sources += files(
  'mutants.cpp',
)
