# What scenarios and diagrams know of Raft.
raft_sources += files(
  'commands.cpp',
  'exploring.cpp',
  'initial.cpp',
  'labels.cpp',
  'options.cpp',
  'system.cpp',
)
