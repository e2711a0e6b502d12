# The rules of Raft, locks and hash rings, over state records.
spec_sources = files(
  'record_checker.cpp',
)
