# The sharded, replicated store on hashing.
store_sources = files(
  'claims.cpp',
  'client.cpp',
  'coordinator.cpp',
  'handoff.cpp',
  'labels.cpp',
  'layout.cpp',
  'mutants.cpp',
  'options.cpp',
  'reference.cpp',
  'reference_client.cpp',
  'reference_coordinator.cpp',
  'reference_judge.cpp',
  'router.cpp',
  'storage.cpp',
  'system.cpp',
)
