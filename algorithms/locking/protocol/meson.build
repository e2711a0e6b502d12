# The servers, clients and storage, and their rules.
locking_sources += files(
  'lease/lease_client.cpp',
  'lease/lease_server.cpp',
  'lease_table.cpp',
  'service/key_table.cpp',
  'service/lock_client.cpp',
  'service/lock_server.cpp',
  'service/lock_table.cpp',
  'service/recipes.cpp',
  'service/sessions.cpp',
  'service/wait_graph.cpp',
  'storage.cpp',
)
