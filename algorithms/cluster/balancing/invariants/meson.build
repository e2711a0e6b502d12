# The checkers.
balancing_sources += files(
  'budget.cpp',
  'claims.cpp',
  'claims_health.cpp',
  'claims_picks.cpp',
  'metrics_claims.cpp',
  'outages.cpp',
  'recovery.cpp',
)
