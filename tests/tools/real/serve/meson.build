component_tool_tests += files(
  'journal_test.cpp',
  'live_test.cpp',
  'resp_test.cpp',
  'twins_test.cpp',
  'wire_test.cpp',
)
