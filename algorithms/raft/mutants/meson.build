# The seeded bugs.
raft_sources += files(
  'careless_client.cpp',
  'mutants.cpp',
  'mutated_rules.cpp',
  'mutated_server.cpp',
)
