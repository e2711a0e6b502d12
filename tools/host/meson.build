# One node of any system over real sockets, clocks and files.
host_sources = files(
  'address.cpp',
  'event_lines.cpp',
  'folder.cpp',
  'host.cpp',
  'hosted.cpp',
  'identity.cpp',
  'journal_files.cpp',
  'journal_writer.cpp',
  'loop.cpp',
  'peers.cpp',
  'scratch_folder.cpp',
  'sectors.cpp',
  'wire.cpp',
  'worker.cpp',
)
host_lib = static_library('orrery_host', host_sources, include_directories: root_include, override_options: hot,
  dependencies: [ground_dep, nettle_dep, threads_dep])
host_dep = declare_dependency(link_with: host_lib, dependencies: [ground_dep, nettle_dep, threads_dep])
