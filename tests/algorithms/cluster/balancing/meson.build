component_system_tests += files(
  'chaos_test.cpp',
  'judge_test.cpp',
  'policies_test.cpp',
  'presets_test.cpp',
  'protection_test.cpp',
  'requests_test.cpp',
  'stories_test.cpp',
)
