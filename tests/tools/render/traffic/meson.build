tool_tests += files(
  'decoders_test.cpp',
  'messages_test.cpp',
)
