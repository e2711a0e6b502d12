# The seeded bugs.
balancing_sources += files(
  'mutants.cpp',
)
