# The executor: the only code that starts runs, and the processes that they run in.
executor_sources = files(
  'captured_output.cpp',
  'child.cpp',
  'child_channel.cpp',
  'crash_stack.cpp',
  'executor.cpp',
  'instrumentation.cpp',
  'last_words.cpp',
  'lost_run.cpp',
  'nondeterminism.cpp',
  'outlive.cpp',
  'outputs.cpp',
  'process_pair.cpp',
  'run_bytes.cpp',
  'run_here.cpp',
  'run_spec.cpp',
  'supervised_search.cpp',
  'supervision.cpp',
  'syscall_difference.cpp',
  'thrown.cpp',
  'worker_pool.cpp',
)
decisive_event_sources = files(
  'decisive_event.cpp',
)
