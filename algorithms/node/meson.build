# The nodes of an orrery::Test: coroutines and handler classes.
node_sources = files(
  'coroutine_process.cpp',
  'handler_process.cpp',
  'node.cpp',
  'node_process.cpp',
  'runtime.cpp',
  'scheduler.cpp',
  'topology.cpp',
  'used_types.cpp',
  'user_code.cpp',
)
