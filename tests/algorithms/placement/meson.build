algorithm_tests += files(
  'generated_test.cpp',
  'placement_test.cpp',
)
