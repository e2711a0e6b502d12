# What a scenario's selectors, conditions and scripts of operations do in a running world.
sim_scripting_sources = files(
  'evaluate.cpp',
  'explain.cpp',
  'scripts.cpp',
  'watchlist.cpp',
)
