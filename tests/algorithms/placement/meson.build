runners += {'placement': [files(
  'placement_test.cpp',
), [tools_dep]]}
