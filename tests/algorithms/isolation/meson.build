component_system_tests += files(
  'all_orders.cpp',
  'all_orders_test.cpp',
  'anomalies_test.cpp',
  'large_test.cpp',
)
