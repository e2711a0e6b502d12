# The names by which a system that `orrery new --algorithm` has added here asks for what it builds on.
process_dep = common_dep
hashing_dep = common_dep
kv_dep = common_dep
raft_dep = common_dep

# tools/meson.build groups these into libraries.
subdir('process')
subdir('spec')
subdir('node')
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

# The catalog lists the systems. One that is a library of its own is named here.
own_systems = []
catalog_sources = files(
  'catalog.cpp',
)
