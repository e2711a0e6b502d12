runners += {'placement': [files(
  'generated_test.cpp',
  'placement_test.cpp',
), [test_support_dep]]}
