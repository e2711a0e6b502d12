# What several test programs share, compiled once.
test_support_lib = static_library('orrery_test_support', files(
  'echo_world.cpp',
  'generated.cpp',
  'probe.cpp',
  'story.cpp',
  'timeline.cpp',
), include_directories: root_include, dependencies: [tools_dep])
test_support_dep = declare_dependency(link_with: test_support_lib, dependencies: [tools_dep])
