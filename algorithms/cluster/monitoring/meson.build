# Node monitors: what nodes measure of themselves, and what is made of it.
monitoring_sources = files(
  'claims.cpp',
  'damping.cpp',
  'labels.cpp',
  'metrics.cpp',
  'monitor.cpp',
  'mutants.cpp',
  'options.cpp',
)
