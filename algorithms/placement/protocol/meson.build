# The nodes and their handlers.
placement_sources += files(
  'directory.cpp',
  'options.cpp',
)
