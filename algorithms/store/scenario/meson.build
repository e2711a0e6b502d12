# What scenarios and diagrams know of the store.
store_sources += files(
  'labels.cpp',
  'options.cpp',
  'system.cpp',
)
