# The checkers.
membership_sources += files(
  'heartbeat_claims.cpp',
  'swim_claims.cpp',
  'swim_liveness.cpp',
  'work.cpp',
)
