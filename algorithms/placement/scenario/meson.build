# What scenarios and diagrams know of the system.
placement_sources += files(
  'options.cpp',
  'system.cpp',
)
