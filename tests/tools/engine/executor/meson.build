tool_tests += files(
  'executor_test.cpp',
  'last_words_test.cpp',
  'lost_run_test.cpp',
  'run_spec_test.cpp',
  'worker_pool_test.cpp',
)
