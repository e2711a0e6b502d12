simulator_tests += files(
  'account_test.cpp',
  'declared_meaning_test.cpp',
  'json_value_test.cpp',
  'plain_line_test.cpp',
  'recorder_test.cpp',
  'trace_writer_test.cpp',
)
