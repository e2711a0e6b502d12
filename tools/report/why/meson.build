# The report of `orrery why`.
why_sources = files(
  'decision_figure.cpp',
  'decision_words.cpp',
  'request_words.cpp',
  'why_page.cpp',
)
