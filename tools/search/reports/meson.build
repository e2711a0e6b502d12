# Reports on runs, as text and as JSON.
reports_sources = files(
  'fuzz_progress.cpp',
  'fuzz_summary.cpp',
  'glossary.cpp',
  'markdown.cpp',
  'mutant_report.cpp',
  'mutant_score.cpp',
  'program_log.cpp',
  'report_json.cpp',
  'report_text.cpp',
  'results.cpp',
  'run_story.cpp',
  'saved_steps.cpp',
  'standard_terms.cpp',
  'story_output.cpp',
  'world_view.cpp',
)
