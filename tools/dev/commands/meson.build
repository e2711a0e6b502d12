# What this component adds to the command line.
bench_command_sources = files(
  'cmd_bench.cpp',
)
