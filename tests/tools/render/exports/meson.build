tool_tests += files(
  'gnuplot_test.cpp',
  'mermaid_test.cpp',
  'perfetto_test.cpp',
  'shiviz_test.cpp',
)
