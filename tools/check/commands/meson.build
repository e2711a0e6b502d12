# What this component adds to the command line.
check_command_sources = files(
  'cmd_check.cpp',
  'history_output.cpp',
  'history_report.cpp',
)
