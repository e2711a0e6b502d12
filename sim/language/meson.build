# The small language of scenarios: selectors, conditions, durations and other values as text.
sim_language_sources = files(
  'condition.cpp',
  'condition_text.cpp',
  'decimal.cpp',
  'nearest.cpp',
  'number_test.cpp',
  'operation_result.cpp',
  'path_shape.cpp',
  'selector.cpp',
  'selector_text.cpp',
  'text_values.cpp',
  'tokens.cpp',
  'value_error.cpp',
  'words.cpp',
  'zipf.cpp',
)
sim_language_lib = static_library('orrery_sim_language', sim_language_sources, include_directories: root_include,
  override_options: hot, dependencies: [fmt_dep, process_dep])
sim_language_dep = declare_dependency(include_directories: root_include, link_with: sim_language_lib,
  dependencies: [fmt_dep, process_dep])
