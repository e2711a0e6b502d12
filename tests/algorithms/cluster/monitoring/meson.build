component_system_tests += files(
  'chaos_test.cpp',
  'damping_test.cpp',
  'metrics_test.cpp',
  'newest_test.cpp',
  'options_test.cpp',
  'states_test.cpp',
  'stories_test.cpp',
)
