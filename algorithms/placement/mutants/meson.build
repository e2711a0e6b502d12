# The seeded bugs.
placement_sources += files(
  'mutants.cpp',
)
