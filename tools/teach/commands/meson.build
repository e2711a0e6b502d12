# What lessons and labs add to the command line.
lessons_command_sources = files(
  'cmd_catalogue.cpp',
  'cmd_figures.cpp',
  'sheets.cpp',
)
labs_command_sources = files(
  'cmd_lab.cpp',
  'systems.cpp',
)
