# Saved failures: what they record about their run, and whether a replay matches it.
replay_sources = files(
  'input_states.cpp',
  'migration/saved_failures.cpp',
  'origin.cpp',
  'replay_note.cpp',
  'run_record.cpp',
  'variations.cpp',
)
