# The checkers.
monitoring_sources += files(
  'claims.cpp',
)
