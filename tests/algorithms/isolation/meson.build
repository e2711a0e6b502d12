runners += {'isolation': [files(
  'all_orders.cpp',
  'all_orders_test.cpp',
  'anomalies_test.cpp',
  'large_test.cpp',
), [tools_dep]]}
