runners += {'guest': [files(
  'canonical_test.cpp',
  'careless.cpp',
  'careless_test.cpp',
  'memcached_test.cpp',
  'memory_test.cpp',
  'opendht_test.cpp',
), [tools_dep]]}
# In processes of their own, each with its memory somewhere else.
test('guest digests', python, args: [files('digests_test.py'), orrery], suite: 'golden', timeout: 300,
  workdir: meson.project_source_root())
