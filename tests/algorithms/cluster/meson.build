runners += {'cluster': [files(
  'generated_test.cpp',
  'whole_test.cpp',
), [tools_dep]]}
