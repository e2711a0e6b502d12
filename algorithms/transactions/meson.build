# Transactions over a store that Raft replicates.
transactions_sources = files(
  'claims.cpp',
  'client.cpp',
  'commands.cpp',
  'database.cpp',
  'options.cpp',
  'system.cpp',
)
transactions_lib = static_library('orrery_transactions', transactions_sources, include_directories: root_include,
  override_options: cool, dependencies: [isolation_dep, kv_dep, process_dep, raft_dep])
transactions_dep = declare_dependency(include_directories: root_include, link_with: transactions_lib,
  dependencies: [isolation_dep, kv_dep, process_dep, raft_dep])
