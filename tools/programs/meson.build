# Servers as they are, under the world's clock and network. Elsewhere than on Linux with x86-64 there is no such system.
has_programs = host_machine.system() == 'linux' and host_machine.cpu_family() == 'x86_64'
programs_lib = []
programs_dep = declare_dependency()
if not has_programs
  subdir_done()
endif
programs_sources = files(
  'addresses.cpp',
  'answers_threads.cpp',
  'answers_time.cpp',
  'answers_waiting.cpp',
  'caught_calls.cpp',
  'claims.cpp',
  'client.cpp',
  'client_history.cpp',
  'datagrams.cpp',
  'descriptors.cpp',
  'dirty_file.cpp',
  'dirty_names.cpp',
  'disk_faults.cpp',
  'file_calls.cpp',
  'file_status.cpp',
  'file_system.cpp',
  'folders.cpp',
  'fresh_image.cpp',
  'line_patterns.cpp',
  'machine.cpp',
  'memory.cpp',
  'name_server.cpp',
  'node.cpp',
  'operations.cpp',
  'park.cpp',
  'printed_operations.cpp',
  'proc_files.cpp',
  'processor.cpp',
  'program.cpp',
  'protocols.cpp',
  'seen_paths.cpp',
  'signal_descriptors.cpp',
  'sockets.cpp',
  'speak_http.cpp',
  'speak_memcached.cpp',
  'speak_redis.cpp',
  'start.cpp',
  'system.cpp',
  'talk.cpp',
  'tcp.cpp',
  'thread_order.cpp',
  'timers.cpp',
  'transfer.cpp',
)
programs_lib = static_library('orrery_programs', programs_sources, include_directories: root_include,
  override_options: hot, dependencies: [fmt_dep, history_dep, json_dep, kv_dep, locking_dep, process_dep, sim_language_dep])
programs_dep = declare_dependency(include_directories: root_include, link_with: programs_lib, compile_args: '-DORRERY_PROGRAMS',
  dependencies: [fmt_dep, history_dep, json_dep, kv_dep, locking_dep, process_dep, sim_language_dep])
