# Drives a scenario through its run: its faults, phases, questions, own properties and final checks.
sim_driver_sources = files(
  'early_end.cpp',
  'exposure.cpp',
  'phase_follower.cpp',
  'recovery_watch.cpp',
  'scenario_driver.cpp',
  'services.cpp',
  'watched_questions.cpp',
  'written_claims.cpp',
)
