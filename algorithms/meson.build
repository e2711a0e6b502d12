subdir('process')
subdir('echo')
subdir('hashing')
subdir('isolation')
subdir('kv')
subdir('placement')
subdir('raft')
subdir('locking')
subdir('store')
subdir('failover')
subdir('membership')
subdir('cluster')
subdir('guest')
subdir('transactions')
subdir('keyspace')

# The catalogue lists the systems that the folders export.
catalog_sources = files(
  'catalog.cpp',
)
catalog_lib = static_library('orrery_catalog', catalog_sources, include_directories: root_include, override_options: cool,
  dependencies: [balancing_dep, cluster_dep, echo_dep, failover_dep, guest_dep, keyspace_dep, kv_dep, locking_lease_dep, locking_service_dep, membership_dep, placement_dep, process_dep, raft_dep, store_dep, transactions_dep])
catalog_dep = declare_dependency(include_directories: root_include, link_with: catalog_lib,
  dependencies: [balancing_dep, cluster_dep, echo_dep, failover_dep, guest_dep, keyspace_dep, kv_dep, locking_lease_dep, locking_service_dep, membership_dep, placement_dep, process_dep, raft_dep, store_dep, transactions_dep])
