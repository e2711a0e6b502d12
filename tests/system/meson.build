simulator_tests += files(
  'check_system_test.cpp',
  'circle.cpp',
  'circle_test.cpp',
  'claims.cpp',
  'ring.cpp',
  'ring_test.cpp',
  'role_arguments_test.cpp',
  'strange_words_test.cpp',
  'system.cpp',
)
