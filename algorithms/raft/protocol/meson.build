# The server and its rules.
raft_sources += files(
  'configuration.cpp',
  'election.cpp',
  'membership.cpp',
  'operators.cpp',
  'reads.cpp',
  'replication.cpp',
  'server.cpp',
  'snapshot.cpp',
)
