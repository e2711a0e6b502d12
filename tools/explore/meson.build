explore_sources = files(
  'answer.cpp',
  'exploration.cpp',
  'found_run.cpp',
  'frozen.cpp',
  'kept_search.cpp',
  'rare_moments.cpp',
  'rare_search.cpp',
  'spilling_memory.cpp',
  'start.cpp',
)
explore_lib = static_library('orrery_explore', explore_sources, include_directories: root_include,
  override_options: cool, dependencies: [sim_explore_dep, tools_parts_dep])
explore_dep = declare_dependency(link_with: explore_lib, dependencies: [sim_explore_dep, tools_parts_dep])
