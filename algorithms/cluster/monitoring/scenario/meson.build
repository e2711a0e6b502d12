# What scenarios and diagrams know of the system.
monitoring_sources += files(
  'labels.cpp',
  'options.cpp',
)
