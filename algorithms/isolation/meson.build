# The judge of transactions: which isolation models a history has.
isolation_sources = files(
  'anomaly.cpp',
  'check.cpp',
  'cycles.cpp',
  'graph.cpp',
  'inference.cpp',
  'inference_lists.cpp',
  'inference_registers.cpp',
  'version_search.cpp',
  'words.cpp',
)
isolation_lib = static_library('orrery_isolation', isolation_sources, include_directories: root_include, override_options: hot,
  dependencies: [fmt_dep, process_dep])
isolation_dep = declare_dependency(include_directories: root_include, link_with: isolation_lib,
  dependencies: [fmt_dep, process_dep])
