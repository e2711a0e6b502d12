runners += {'placement': [files(
  'generated_test.cpp',
  'placement_test.cpp',
), [tools_dep]]}
