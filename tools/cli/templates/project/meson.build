project('echo', 'cpp', version: '0.1.0', meson_version: '>=1.0.0',
  default_options: ['warning_level=3', 'buildtype=debugoptimized'])
add_project_arguments('-std=c++23', language: 'cpp')  # Meson 1.0 has no cpp_std=c++23

# If subprojects/orrery.wrap exists, use it even when Orrery is also installed.
if import('fs').is_file('subprojects/orrery.wrap')
  subproject('orrery')
endif
orrery_dep = dependency('orrery')
testbed = executable('echo',
  'src/claims.cpp',
  'src/echo.cpp',
  'src/main.cpp',
  'src/system.cpp',
  dependencies: orrery_dep)

root = meson.current_source_dir()
test('scenarios end as expected', testbed, args: ['run', 'scenarios'], workdir: root)
test('fuzzing finds every mutant', testbed, args: ['mutants', '--seeds', '2000', '--no-shrink'], workdir: root, timeout: 300)
