runners += {'echo': [files(
  'echo_test.cpp',
), [test_support_dep]]}
