algorithm_tests += files(
  'chaos_test.cpp',
  'fields_test.cpp',
  'generated_test.cpp',
  'layout_test.cpp',
  'protocol_test.cpp',
  'reference_test.cpp',
  'rules_test.cpp',
  'steps_test.cpp',
)
