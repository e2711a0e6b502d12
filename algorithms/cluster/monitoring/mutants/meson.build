# The seeded bugs.
monitoring_sources += files(
  'mutants.cpp',
)
