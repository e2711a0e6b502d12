# What all HTML pages share, and the interactive page.
html_sources = files(
  'html.cpp',
  'placed_figures.cpp',
  'web_page.cpp',
)
