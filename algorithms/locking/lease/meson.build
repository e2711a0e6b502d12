# Lease servers in the manner of Redis, one or several (Redlock).
locking_lease_sources = files(
  'lease_client.cpp',
  'lease_server.cpp',
  'mutants.cpp',
  'options.cpp',
  'reference.cpp',
  'reference_client.cpp',
  'reference_judge.cpp',
  'system_lease.cpp',
)
