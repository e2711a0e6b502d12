runners += {'decoders': [files(
  'decoders_test.cpp',
  'messages_test.cpp',
), [tools_dep]]}
