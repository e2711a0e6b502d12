# What all HTML pages share, and the interactive page.
html_sources = files(
  'html.cpp',
  'web_page.cpp',
)
# Diagrams within a page.
placed_figures_sources = files(
  'placed_figures.cpp',
)
