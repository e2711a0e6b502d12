algorithm_tests += files(
  'client_test.cpp',
  'lost_test.cpp',
  'store_test.cpp',
  'waiting_test.cpp',
)
