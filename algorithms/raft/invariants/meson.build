# The checkers.
raft_sources += files(
  'claims.cpp',
  'claims_commit.cpp',
  'claims_election.cpp',
  'claims_leading.cpp',
  'claims_log.cpp',
  'claims_members.cpp',
  'claims_rules.cpp',
  'ghost.cpp',
)
