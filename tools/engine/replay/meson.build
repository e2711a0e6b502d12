# Saved failures: what they record about their run, and whether their bug is gone.
replay_sources = files(
  'input_states.cpp',
  'migration/saved_failures.cpp',
  'origin.cpp',
  'recheck.cpp',
  'replay_note.cpp',
  'run_record.cpp',
  'variations.cpp',
)
