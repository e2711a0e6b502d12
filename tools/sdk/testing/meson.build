# orrery::Test.
testing_sources = files(
  'default_scenario.cpp',
  'definition.cpp',
  'event_list.cpp',
  'runner.cpp',
  'sanitizers.cpp',
  'standard_clocks.cpp',
  'test.cpp',
  'test_obligations.cpp',
  'test_report.cpp',
)
