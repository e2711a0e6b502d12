# The checkers.
locking_sources += files(
  'beliefs.cpp',
  'claims.cpp',
  'grants.cpp',
  'judge.cpp',
  'lasting.cpp',
  'renewals.cpp',
  'service/holders.cpp',
  'service/lines.cpp',
  'service/lock_claims.cpp',
  'service/queues.cpp',
  'service/releases.cpp',
  'service/requests.cpp',
  'service/session_claims.cpp',
  'service/table_judge.cpp',
  'writes.cpp',
)
