# What this component adds to the command line.
programs_command_sources = files(
  'cmd_doctor.cpp',
  'cmd_maelstrom.cpp',
  'cmd_pack.cpp',
  'cmd_shell.cpp',
  'default_faults.cpp',
  'new_programs.cpp',
  'new_servers.cpp',
  'programs_dependencies.cpp',
  'programs_scenario.cpp',
  'run_aids.cpp',
  'secrets.cpp',
  'systems.cpp',
)
