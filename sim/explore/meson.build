# Every order of events, within a budget.
sim_explore_sources = files(
  'expander.cpp',
  'expander_exchange.cpp',
  'local_moves.cpp',
  'mover.cpp',
  'search.cpp',
  'situations.cpp',
  'state_equivalence.cpp',
  'walks.cpp',
)
