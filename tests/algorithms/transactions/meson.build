runners += {'transactions': [files(
  'transactions_test.cpp',
), [scenario_dep, transactions_dep]]}
