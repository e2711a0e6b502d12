component_system_tests += files(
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
)
if has_programs
  component_system_tests += files('run_agreement_test.cpp')
endif
