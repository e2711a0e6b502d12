# The checkers.
failover_sources += files(
  'budget.cpp',
  'claim_infos.cpp',
  'claims.cpp',
  'ghost.cpp',
  'heard.cpp',
  'in_sync.cpp',
  'liveness.cpp',
  'stored_log.cpp',
)
