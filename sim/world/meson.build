# The world as a value: nodes, messages in flight, disks, clocks, and every event that happens to them.
sim_world_sources = files(
  'choice_sources.cpp',
  'disk.cpp',
  'event_text.cpp',
  'network.cpp',
  'real_event.cpp',
  'twins.cpp',
  'world.cpp',
  'world_effects.cpp',
  'world_faults.cpp',
  'world_operations.cpp',
)
sim_world_lib = static_library('orrery_sim_world', sim_world_sources, include_directories: root_include,
  override_options: hot, dependencies: [fmt_dep, history_dep, process_dep, xxhash_dep])
sim_world_dep = declare_dependency(include_directories: root_include, link_with: sim_world_lib,
  dependencies: [fmt_dep, history_dep, process_dep, xxhash_dep])
