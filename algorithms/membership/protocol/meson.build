# The nodes and their handlers.
membership_sources += files(
  'detectors.cpp',
  'heartbeat_options.cpp',
  'member.cpp',
  'member_gossip.cpp',
  'member_joins.cpp',
  'member_news.cpp',
  'operator.cpp',
  'probe_order.cpp',
  'rumours.cpp',
  'swim_options.cpp',
  'timers.cpp',
  'watcher.cpp',
)
