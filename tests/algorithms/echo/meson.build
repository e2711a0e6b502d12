simulator_tests += files(
  'echo_test.cpp',
)
