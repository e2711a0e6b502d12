# A host with a door: Redis' protocol, metrics and a log.
serve_sources = files(
  'door.cpp',
  'metrics.cpp',
  'operation_service.cpp',
  'resp.cpp',
  'serve_flags.cpp',
  'server.cpp',
  'server_log.cpp',
  'store_commands.cpp',
  'store_dialogue.cpp',
  'store_service.cpp',
)
serve_lib = static_library('orrery_serve', serve_sources, include_directories: root_include, override_options: hot,
  dependencies: [host_dep])
serve_dep = declare_dependency(link_with: serve_lib, dependencies: [host_dep])
