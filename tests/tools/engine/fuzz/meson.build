tool_tests += files(
  'claim_needs_test.cpp',
  'determinism_test.cpp',
  'fuzz_progress_test.cpp',
  'fuzz_test.cpp',
  'journal_test.cpp',
  'planted.cpp',
  'report_test.cpp',
  'resume_test.cpp',
  'same_cause_test.cpp',
  'seeds_test.cpp',
  'signature_test.cpp',
)
