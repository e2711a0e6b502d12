# What scenarios and diagrams know of the system.
membership_sources += files(
  'heartbeat_options.cpp',
  'swim_labels.cpp',
  'swim_options.cpp',
  'system_heartbeats.cpp',
  'system_swim.cpp',
)
