# The tally, from which every command takes its verdict.
verdict_sources = files(
  'tally.cpp',
  'tally_json.cpp',
)
