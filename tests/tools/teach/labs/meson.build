if has_programs
  component_tool_tests += files(
    'grader_test.cpp',
    'labs_test.cpp',
  )
endif
