# The reference model, which says what each step may do.
raft_sources += files(
  'referee.cpp',
  'referee_fields.cpp',
  'referee_journal.cpp',
  'referee_state.cpp',
  'reference.cpp',
  'reference_clients.cpp',
  'reference_leader.cpp',
  'reference_requests.cpp',
  'rules.cpp',
)
