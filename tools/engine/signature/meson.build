# Failure signatures, by which the failures of many seeds are grouped into bugs.
signature_sources = files(
  'cause.cpp',
  'deduplication.cpp',
  'failure_signature.cpp',
)
