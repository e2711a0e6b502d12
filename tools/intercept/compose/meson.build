# Converts Compose files to nodes. YAML needs libyaml; JSON is always supported.
compose_sources = files(
  'clients.cpp',
  'compose.cpp',
  'dockerfile.cpp',
  'given.cpp',
  'image_files.cpp',
  'images.cpp',
  'job_services.cpp',
  'left_out.cpp',
  'nodes.cpp',
  'service.cpp',
  'service_keys.cpp',
  'values.cpp',
  'variables.cpp',
  yaml_dep.found() ? 'yaml.cpp' : 'no_yaml.cpp',
)
