runners += {'cluster': [files(
  'whole_test.cpp',
), [tools_dep]]}
