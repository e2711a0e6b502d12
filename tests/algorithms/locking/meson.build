runners += {'locking': [files(
  'chaos_test.cpp',
  'deceived_test.cpp',
  'failover_test.cpp',
  'history_test.cpp',
  'lease_table_test.cpp',
  'lease_test.cpp',
  'key_table_test.cpp',
  'lock_table_test.cpp',
  'options_test.cpp',
  'raft_lock_test.cpp',
  'redlock_test.cpp',
  'reference_test.cpp',
  'restart_test.cpp',
  'rules_test.cpp',
  'session_claims_test.cpp',
  'session_lock_test.cpp',
), [tools_dep]]}
test('false alarms of locks', python, args: [files('false_alarms_test.py'), orrery], suite: 'unit', timeout: 120)
