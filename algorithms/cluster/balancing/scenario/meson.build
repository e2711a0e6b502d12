# What scenarios and diagrams know of the system.
balancing_sources += files(
  'labels.cpp',
  'options.cpp',
)
