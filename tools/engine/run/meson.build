# All runs of one scenario.
run_scenario_sources = files(
  'run_scenario.cpp',
)
