component_system_tests += files(
  'caller_test.cpp',
  'chaos_test.cpp',
  'controller_test.cpp',
  'generated_test.cpp',
  'log_test.cpp',
  'node_test.cpp',
  'open_epoch_test.cpp',
  'presets_test.cpp',
  'reference_test.cpp',
  'rules_test.cpp',
  'stories_test.cpp',
)
