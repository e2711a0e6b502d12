# Locks: what every kind of lock has in common, and the judge of truth and belief.
locking_sources = files(
  'claims.cpp',
  'commands.cpp',
  'duties.cpp',
  'history.cpp',
  'labels.cpp',
  'lasting.cpp',
  'lease_table.cpp',
  'reference_storage.cpp',
  'rules.cpp',
  'storage.cpp',
)
subdir('lease')
subdir('service')
