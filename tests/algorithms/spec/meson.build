component_system_tests += files(
  'builtin_locks_and_rings_test.cpp',
  'builtin_raft_mutants_test.cpp',
  'builtin_raft_test.cpp',
  'lock_checker_test.cpp',
  'raft_checker_test.cpp',
  'raft_liveness_test.cpp',
  'raft_steps_test.cpp',
  'ring_checker_test.cpp',
)
