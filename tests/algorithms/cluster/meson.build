component_system_tests += files(
  'generated_test.cpp',
  'whole_test.cpp',
)
