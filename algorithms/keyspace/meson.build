# The state machine of `orrery serve`.
keyspace_sources = files(
  'keyspace.cpp',
  'system.cpp',
)
keyspace_lib = static_library('orrery_keyspace', keyspace_sources, include_directories: root_include,
  override_options: hot, dependencies: [kv_dep, process_dep, raft_dep])
keyspace_dep = declare_dependency(include_directories: root_include, link_with: keyspace_lib,
  dependencies: [kv_dep, process_dep, raft_dep])
