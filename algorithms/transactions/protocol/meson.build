# The nodes and their handlers.
transactions_sources += files(
  'client.cpp',
  'commands.cpp',
  'database.cpp',
)
