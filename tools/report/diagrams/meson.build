# Records runs and draws them.
drawn_runs_sources = files(
  'drawing.cpp',
  'drawing_names.cpp',
  'drawing_options.cpp',
  'drawn_run.cpp',
  'load_sieve.cpp',
  'picture_runs.cpp',
  'record_filter.cpp',
  'routine_traffic.cpp',
  'run_diagram.cpp',
  'sweeping.cpp',
  'tracing.cpp',
)
