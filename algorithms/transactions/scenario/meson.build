# What scenarios and diagrams know of the system.
transactions_sources += files(
  'options.cpp',
  'system.cpp',
)
