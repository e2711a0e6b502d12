# The seeded bugs.
membership_sources += files(
  'heartbeat_mutants.cpp',
  'swim_mutants.cpp',
)
