# The seeded bugs.
locking_sources += files(
  'lease_mutants.cpp',
  'mutated_lease_rules.cpp',
  'mutated_service_rules.cpp',
  'service_mutants.cpp',
)
