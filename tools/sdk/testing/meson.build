# orrery::Test.
testing_sources = files(
  'c_library.cpp',
  'default_scenario.cpp',
  'definition.cpp',
  'event_list.cpp',
  'file_changes.cpp',
  'interposition.cpp',
  'runner.cpp',
  'sanitizers.cpp',
  'test.cpp',
  'test_obligations.cpp',
  'test_report.cpp',
  'unsimulated_calls.cpp',
  'waits.cpp',
)
