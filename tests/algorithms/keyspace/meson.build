component_system_tests += files(
  'chaos_test.cpp',
  'format_test.cpp',
  'keyspace_test.cpp',
  'redis_commands_test.cpp',
)
