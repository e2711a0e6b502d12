runners += {'histories': [files(
  '../../sim/history/brute_force.cpp',
  'cited_operations_test.cpp',
  'etcd_agreement_test.cpp',
  'etcd_cluster.cpp',
  'etcd_report_test.cpp',
  'expected_test.cpp',
  'forms_test.cpp',
  'initial_unknown_test.cpp',
  'mutated_test.cpp',
  'names_test.cpp',
  'reader_test.cpp',
  'transactions_test.cpp',
) + (has_programs ? files('run_agreement_test.cpp') : []), [tools_dep]]}
