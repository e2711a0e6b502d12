runners += {'kv': [files(
  'client_test.cpp',
  'lost_test.cpp',
  'store_test.cpp',
  'waiting_test.cpp',
), [tools_dep]]}
