component_system_tests += files(
  'canonical_test.cpp',
  'careless.cpp',
  'careless_test.cpp',
  'memcached_test.cpp',
  'memory_test.cpp',
  'opendht_test.cpp',
)
# In processes of their own, each with its memory somewhere else.
test('guest digests', python, args: [files('digests_test.py'), orrery], suite: ['golden', 'components'], timeout: 300,
  workdir: meson.project_source_root())
