component_system_tests += files(
  'transactions_test.cpp',
)
