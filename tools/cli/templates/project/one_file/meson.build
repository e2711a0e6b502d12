project('@NAME@', 'cpp', meson_version: '>=1.0.0', default_options: ['warning_level=3'])
add_project_arguments('-std=c++23', language: 'cpp')  # Meson 1.0 has no cpp_std=c++23

# If subprojects/orrery.wrap exists, use it even when Orrery is also installed.
if import('fs').is_file('subprojects/orrery.wrap')
  subproject('orrery')
  # This builds only what <orrery/test.hpp> needs. For Test::main() or any other header, write 'orrery'.
  orrery = dependency('orrery-test')
else
  orrery = dependency('orrery')
endif
if not meson.get_compiler('cpp').has_header('doctest/doctest.h')
  error('doctest is missing; on Debian and Ubuntu, install doctest-dev')
endif
test('@NAME@', executable('@NAME@_test', 'main.cpp', 'test.cpp', dependencies: orrery), timeout: 300)
