# The reference model, which says what each step may do.
failover_sources += files(
  'audit.cpp',
  'audit_client.cpp',
  'audit_controller.cpp',
  'audit_coordinator.cpp',
  'audit_monitor.cpp',
  'audit_node.cpp',
  'audit_node_log.cpp',
  'audit_node_requests.cpp',
  'reference.cpp',
  'rule_infos.cpp',
  'rules.cpp',
)
