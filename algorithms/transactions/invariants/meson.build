# The checkers.
transactions_sources += files(
  'claims.cpp',
)
