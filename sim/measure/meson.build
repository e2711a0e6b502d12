# What a run counts and measures.
sim_measure_sources = files(
  'distribution.cpp',
  'intervals.cpp',
  'limits.cpp',
  'measure_recorder.cpp',
  'message_counts.cpp',
  'outages.cpp',
  'path_value.cpp',
  'pool.cpp',
  'request_measures.cpp',
  'running_statistics.cpp',
  'series.cpp',
  'statistic_names.cpp',
  'statistics.cpp',
  'takeovers.cpp',
  'workload_measures.cpp',
)
