# The rules of Raft, locks and hash rings, over state records.
spec_sources = files(
  'lock_specification.cpp',
  'raft_rules.cpp',
  'raft_server.cpp',
  'record_checker.cpp',
  'ring_specification.cpp',
)
# The checkers of those rules, which only unmodified binaries and C++ tests need.
spec_checker_sources = files(
  'lock_checker.cpp',
  'raft_ballots.cpp',
  'raft_checker.cpp',
  'raft_cluster.cpp',
  'raft_commits.cpp',
  'raft_elections.cpp',
  'raft_leaders.cpp',
  'raft_liveness.cpp',
  'raft_logs.cpp',
  'ring_checker.cpp',
  'specifications.cpp',
)
