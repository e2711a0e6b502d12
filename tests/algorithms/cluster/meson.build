runners += {'cluster': [files(
  'generated_test.cpp',
  'whole_test.cpp',
), [test_support_dep]]}
