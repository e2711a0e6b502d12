# Runs as commands make them: traced, drawn, swept, made again.
runs_sources = files(
  'drawing.cpp',
  'drawing_names.cpp',
  'drawing_options.cpp',
  'drawn_run.cpp',
  'load_sieve.cpp',
  'picture_runs.cpp',
  'record_filter.cpp',
  'routine_traffic.cpp',
  'run_files.cpp',
  'sweeping.cpp',
  'tracing.cpp',
)
