# The report of `orrery why`, also for the failures of a campaign.
why_sources = files(
  'decision_figure.cpp',
  'decision_words.cpp',
  'failure_diagrams.cpp',
  'request_words.cpp',
  'why_page.cpp',
)
