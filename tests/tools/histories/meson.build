runners += {'histories': [files(
  '../../sim/history/brute_force.cpp',
  'expected_test.cpp',
  'forms_test.cpp',
  'mutated_test.cpp',
  'names_test.cpp',
  'reader_test.cpp',
  'transactions_test.cpp',
), [tools_dep]]}
