# The reference model, which says what each step may do.
store_sources += files(
  'reference.cpp',
  'reference_client.cpp',
  'reference_coordinator.cpp',
  'reference_fields.cpp',
  'reference_judge.cpp',
)
