# What several test programs share.
test_support_sources = files(
  'echo_world.cpp',
  'generated.cpp',
  'probe.cpp',
  'story.cpp',
  'timeline.cpp',
)
