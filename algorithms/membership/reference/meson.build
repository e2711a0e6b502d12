# The reference model, which says what each step may do.
membership_sources += files(
  'heartbeat_reference.cpp',
  'reference.cpp',
  'reference_judge.cpp',
)
