# Fuzzing campaigns and rechecks, from a request to the saved files.
fuzz_sources = files(
  'baseline.cpp',
  'branch_seeds.cpp',
  'campaign.cpp',
  'campaign_directory.cpp',
  'determinism.cpp',
  'directory_lock.cpp',
  'earlier.cpp',
  'election_time.cpp',
  'failure_files.cpp',
  'fuzz.cpp',
  'going_past.cpp',
  'in_worker.cpp',
  'journal/journal.cpp',
  'journal/packed_record.cpp',
  'known_failures.cpp',
  'migration/journals.cpp',
  'migration/reports.cpp',
  'minimize.cpp',
  'program_digest.cpp',
  'recheck.cpp',
  'regressions.cpp',
  'report_json.cpp',
  'reproduction.cpp',
  'same_cause.cpp',
  'seed_messages.cpp',
  'seeds.cpp',
  'unminimized_runs.cpp',
)
# Compiled with the model checker.
explore_seeds_sources = files(
  'explore_seeds.cpp',
)
