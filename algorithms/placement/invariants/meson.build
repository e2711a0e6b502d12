# The checkers.
placement_sources += files(
  'claims.cpp',
)
