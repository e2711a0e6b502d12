# Every order of events, within a budget.
sim_explore_sources = files(
  'expander.cpp',
  'likeness.cpp',
  'mover.cpp',
  'search.cpp',
  'situations.cpp',
  'walks.cpp',
)
sim_explore_lib = static_library('orrery_sim_explore', sim_explore_sources, include_directories: root_include,
  override_options: hot, dependencies: [process_dep, sim_world_dep])
sim_explore_dep = declare_dependency(include_directories: root_include, link_with: sim_explore_lib,
  dependencies: [process_dep, sim_world_dep])
