# Which runs a campaign makes: seeds, orders of events, schedules of faults.
sim_search_sources = files(
  'branching.cpp',
  'burst.cpp',
  'cluster_shape.cpp',
  'coverage.cpp',
  'guided.cpp',
  'old_messages.cpp',
  'pct.cpp',
  'reseeded_faults.cpp',
  'strategy.cpp',
)
# Only `orrery why` and the pages of failures use this.
reruns_sources = files(
  'futures.cpp',
)
