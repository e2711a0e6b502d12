component_system_tests += files(
  'agreement_test.cpp',
  'beginning_test.cpp',
  'brute_force.cpp',
  'by_value_test.cpp',
  'explain_test.cpp',
  'models_test.cpp',
  'monitor_test.cpp',
  'structure_test.cpp',
  'weaker_test.cpp',
  'witness_test.cpp',
)
