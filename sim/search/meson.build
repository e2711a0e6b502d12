# Which runs a campaign makes: seeds, orders of events, schedules of faults.
sim_search_sources = files(
  'coverage.cpp',
  'futures.cpp',
  'guided.cpp',
  'pct.cpp',
  'reseeded_faults.cpp',
  'strategy.cpp',
)
