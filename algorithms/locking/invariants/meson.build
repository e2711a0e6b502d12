# The checkers.
locking_sources += files(
  'claims.cpp',
  'lasting.cpp',
  'service/lines.cpp',
  'service/lock_claims.cpp',
  'service/requests.cpp',
  'service/session_claims.cpp',
)
