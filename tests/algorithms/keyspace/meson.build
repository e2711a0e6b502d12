runners += {'keyspace': [files(
  'keyspace_test.cpp',
), [tools_dep]]}
