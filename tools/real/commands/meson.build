# What this component adds to the command line.
real_command_sources = files(
  'cmd_live.cpp',
  'cmd_serve.cpp',
)
