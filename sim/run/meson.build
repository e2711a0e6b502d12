# One run of a plan, from its first event to its report.
sim_run_sources = files(
  'exercise_questions.cpp',
  'expectation_obligations.cpp',
  'expectations.cpp',
  'expected_statistics.cpp',
  'fault_obligations.cpp',
  'load_obligations.cpp',
  'obligation_collector.cpp',
  'obligations.cpp',
  'property_obligations.cpp',
  'run.cpp',
  'run_driver.cpp',
  'scheduler.cpp',
  'service_measurements.cpp',
  'service_obligations.cpp',
  'settings_remarks.cpp',
  'step_follower.cpp',
)
