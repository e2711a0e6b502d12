# The result of model checking.
explore_report_sources = files(
  'explore_report.cpp',
)
