# The record of a run, the sums of records, and the verdict that every command takes from them.
verdict_sources = files(
  'conclusion.cpp',
  'confidence.cpp',
  'coverage_points.cpp',
  'measurements.cpp',
  'packed_numbers.cpp',
  'raft_activity_tally.cpp',
  'record.cpp',
  'record_json.cpp',
  'report.cpp',
  'tally.cpp',
  'tally_json.cpp',
)
