runners += {'transactions': [files(
  'transactions_test.cpp',
), [tools_dep]]}
