# The reference models, which say what each step may do.
locking_sources += files(
  'lease/reference.cpp',
  'lease/reference_client.cpp',
  'lease/reference_fields.cpp',
  'lease/reference_judge.cpp',
  'reference_storage.cpp',
  'rules.cpp',
  'service/reference.cpp',
  'service/reference_client.cpp',
  'service/reference_fields.cpp',
  'service/reference_judge.cpp',
  'service/reference_leader.cpp',
  'service/reference_state.cpp',
)
