component_tool_tests += files(
  'play_test.cpp',
  'session_test.cpp',
)
