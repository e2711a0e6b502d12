# The nodes and their handlers.
failover_sources += files(
  'caller.cpp',
  'client.cpp',
  'controller.cpp',
  'log_monitor.cpp',
  'monitor.cpp',
  'monitor_election.cpp',
  'monitor_failover.cpp',
  'monitor_log.cpp',
  'monitor_watch.cpp',
  'node.cpp',
  'node_in_sync.cpp',
  'node_primacy.cpp',
  'node_shipping.cpp',
  'operators.cpp',
  'options.cpp',
  'records.cpp',
)
