# Placements in a world: keys on nodes, and what moves.
placement_sources = files(
  'claims.cpp',
  'directory.cpp',
  'mutants.cpp',
  'options.cpp',
  'system.cpp',
)
