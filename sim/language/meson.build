# The scenario language: parsers for selectors, conditions, durations and other values.
sim_language_sources = files(
  'condition.cpp',
  'condition_text.cpp',
  'decimal.cpp',
  'identifiers.cpp',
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
