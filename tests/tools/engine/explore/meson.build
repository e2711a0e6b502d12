component_tool_tests += files(
  'campaign_test.cpp',
  'command_test.cpp',
  'generated_test.cpp',
  'plain_test.cpp',
  'reduction_test.cpp',
  'sharing_test.cpp',
  'steps_test.cpp',
)
