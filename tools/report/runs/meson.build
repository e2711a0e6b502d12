# The files that `orrery run` writes about a run.
runs_sources = files(
  'run_files.cpp',
  'show_entries.cpp',
)
