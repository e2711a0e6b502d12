component_tool_tests += files(
  'compose_test.cpp',
  'dockerfile_test.cpp',
  'merge_test.cpp',
  'new_programs_test.cpp',
  'shell_words_test.cpp',
  'variables_test.cpp',
)
