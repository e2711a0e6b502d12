# Makes runs and their records: one seed of a campaign, or all runs of a scenario.
run_scenario_sources = files(
  'run_scenario.cpp',
  'run_seed.cpp',
)
