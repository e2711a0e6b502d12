# The state machine and its commands.
keyspace_sources += files(
  'expiry.cpp',
  'keyspace.cpp',
  'redis_commands.cpp',
  'scan.cpp',
  'scripting.cpp',
)
# The implementation of script.hpp.
lua_sources = files(
  'lua/interpreter.cpp',
  'lua/library.cpp',
  'lua/patterns.cpp',
  'lua/rewrite.cpp',
  'lua/sandbox.cpp',
)
