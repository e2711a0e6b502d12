# The command line: one file for each command.
commands_sources = files(
  'cli.cpp',
  'cmd_describe.cpp',
  'cmd_fmt.cpp',
  'cmd_fuzz.cpp',
  'cmd_list.cpp',
  'cmd_merge.cpp',
  'cmd_mutants.cpp',
  'cmd_new.cpp',
  'cmd_play.cpp',
  'cmd_recheck.cpp',
  'cmd_run.cpp',
  'cmd_schema.cpp',
  'cmd_show.cpp',
  'cmd_shrink.cpp',
  'cmd_validate.cpp',
  'debug_options.cpp',
  'first_use.cpp',
  'fuzz_options.cpp',
  'fuzz_targets.cpp',
  'new_ci.cpp',
  'testbed.cpp',
)
# These are compiled with their components.
hash_command_sources = files(
  'cmd_hash.cpp',
)
explore_command_sources = files(
  'cmd_explore.cpp',
)
diagram_command_sources = files(
  'cmd_diff.cpp',
  'cmd_draw.cpp',
  'cmd_why.cpp',
)
