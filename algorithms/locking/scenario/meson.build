# What scenarios and diagrams know of locks.
locking_sources += files(
  'commands.cpp',
  'history.cpp',
  'labels.cpp',
  'lease_options.cpp',
  'lock_options.cpp',
  'system_lease.cpp',
  'system_lock.cpp',
)
