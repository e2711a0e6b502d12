# The rules of Raft, locks and hash rings, over state records.
spec_sources = files(
  'lock_checker.cpp',
  'record_checker.cpp',
  'ring_checker.cpp',
)
