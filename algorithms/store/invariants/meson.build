# The checkers.
store_sources += files(
  'claims.cpp',
  'liveness.cpp',
  'steps/decisions.cpp',
  'steps/replicas.cpp',
  'steps/routers.cpp',
  'steps/step_claims.cpp',
  'work.cpp',
)
