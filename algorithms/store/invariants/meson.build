# The checkers.
store_sources += files(
  'claims.cpp',
  'liveness.cpp',
)
