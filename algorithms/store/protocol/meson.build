# The nodes and their rules.
store_sources += files(
  'client.cpp',
  'coordinator.cpp',
  'handoff.cpp',
  'layout.cpp',
  'router.cpp',
  'storage.cpp',
)
