# What a campaign shows and writes while it runs.
fuzz_report_sources = files(
  'campaign_console.cpp',
  'campaign_files.cpp',
  'findings.cpp',
  'fuzz_progress.cpp',
  'fuzz_summary.cpp',
)
