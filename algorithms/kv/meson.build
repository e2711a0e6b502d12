# Key-value commands, state machine and client.
kv_sources = files(
  'client.cpp',
  'commands.cpp',
  'lost.cpp',
  'operations.cpp',
  'store.cpp',
)
