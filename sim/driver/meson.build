# Drives a scenario through its run: its faults, phases, questions, own properties and final checks.
sim_driver_sources = files(
  'conflicts.cpp',
  'early_end.cpp',
  'exposure.cpp',
  'needed_selectors.cpp',
  'outage.cpp',
  'phase_follower.cpp',
  'recovery_watch.cpp',
  'scenario_driver.cpp',
  'services.cpp',
  'watched_questions.cpp',
  'written_claims.cpp',
)
