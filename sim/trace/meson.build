# The account of a run, and its text as JSONL.
trace_sources = files(
  'cause_finder.cpp',
  'disk_records.cpp',
  'face_text.cpp',
  'fact_summary.cpp',
  'json_text.cpp',
  'json_value.cpp',
  'operation_text.cpp',
  'plain_line.cpp',
  'reading.cpp',
  'record.cpp',
  'record_bytes.cpp',
  'record_lines.cpp',
  'recorder.cpp',
  'run_header.cpp',
  'trace_header.cpp',
  'trace_reader.cpp',
  'trace_writer.cpp',
  'vector_clocks.cpp',
)
# Only diagrams and the web page use these.
drawn_trace_sources = files(
  'account.cpp',
  'intervals.cpp',
)
