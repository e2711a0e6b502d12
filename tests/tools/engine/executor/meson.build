runners += {'executor': [files(
  '../../fatal.cpp',
  '../campaign/planted.cpp',
  'executor_test.cpp',
  'last_words_test.cpp',
  'lost_run_test.cpp',
  'run_spec_test.cpp',
  'worker_pool_test.cpp',
), [tools_dep]]}
