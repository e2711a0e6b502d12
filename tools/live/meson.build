# Scenarios for real, and what real servers have recorded.
live_sources = files(
  'beside.cpp',
  'live_files.cpp',
  'live_run.cpp',
  'real_nodes.cpp',
  'replay.cpp',
)
live_lib = static_library('orrery_live', live_sources, include_directories: root_include, override_options: cool,
  dependencies: [host_dep, tools_parts_dep])
live_dep = declare_dependency(link_with: live_lib, dependencies: [host_dep, tools_parts_dep])
