if has_programs
  component_tool_tests += files(
    'commands_test.cpp',
    'disks_test.cpp',
    'file_system_test.cpp',
    'line_patterns_test.cpp',
    'maelstrom_test.cpp',
    'programs_test.cpp',
    'protocols_test.cpp',
    'replay_models_test.cpp',
    'sdk_channels_test.cpp',
    'servers_test.cpp',
    'tcp_test.cpp',
    'test_report_test.cpp',
  )
endif
