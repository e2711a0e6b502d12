component_system_tests += files(
  'chaos_test.cpp',
  'detectors_test.cpp',
  'generated_test.cpp',
  'heartbeats_test.cpp',
  'lists_test.cpp',
  'member_test.cpp',
  'options_test.cpp',
  'reference_test.cpp',
  'swim_test.cpp',
  'timers_test.cpp',
)
