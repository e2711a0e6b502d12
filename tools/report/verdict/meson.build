# The tally as text, and JUnit XML.
verdict_report_sources = files(
  'junit_xml.cpp',
  'tally_text.cpp',
)
