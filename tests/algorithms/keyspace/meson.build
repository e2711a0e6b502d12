runners += {'keyspace': [files(
  'keyspace_test.cpp',
), [keyspace_dep]]}
