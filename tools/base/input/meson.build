# What people bring: files of all kinds, and what the words of a command line name.
input_sources = files(
  'cells.cpp',
  'command_inputs.cpp',
  'fetched_servers.cpp',
  'files.cpp',
  'formatting.cpp',
  'host.cpp',
  'loading.cpp',
  'moment.cpp',
  'name_list.cpp',
  'needed_programs.cpp',
  'picks_file.cpp',
  'plain_text.cpp',
  'program_versions.cpp',
  'run_inputs.cpp',
  'secret_mask.cpp',
  'shipped.cpp',
  'strategy_words.cpp',
  'targets.cpp',
  'trace_file.cpp',
)
# Only components use the rest.
http_syntax_sources = files(
  'http_syntax.cpp',
)
node_list_sources = files(
  'node_forms.cpp',
  'nodes.cpp',
  'table.cpp',
  'yaml.cpp',
)
variables_sources = files(
  'scenario_variables.cpp',
  'shell_words.cpp',
  'variables.cpp',
)
