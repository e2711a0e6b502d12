# Transactions over a store that Raft replicates.
transactions_sources = files(
  'claims.cpp',
  'client.cpp',
  'commands.cpp',
  'database.cpp',
  'options.cpp',
  'system.cpp',
)
