# `orrery new`.
templates_sources = files(
  'new_system.cpp',
)

# What `orrery new` writes: the echo system under another name, and what a project has around it.
embedded_source = custom_target('embedded.cpp', output: 'embedded.cpp', depfile: 'embedded.d',
  command: [python, files('../../dev/embed.py'), '@OUTPUT@', '@DEPFILE@', 'embedded_files', meson.project_source_root(), '@INPUT@'],
  input: echo_files + files(
    'algorithm.meson.build',
    'chaos.json',
    'ci.sh.in',
    'crash.json',
    'programs/README.md',
    'programs/ci.yml',
    'programs/gitlab-ci.yml',
    'programs/lock.md',
    'programs/raft.md',
    'programs/ring.md',
    'project/CMakeLists.txt',
    'project/README.md',
    'project/gitignore',
    'project/gitlab-ci.yml',
    'project/main.cpp',
    'project/meson.build',
    'project/one_file/CMakeLists.txt',
    'project/one_file/ci.sh.in',
    'project/one_file/main.cpp',
    'project/one_file/meson.build',
    'project/one_file/test.cpp',
    'project/orrery.wrap',
    'project/test.yml',
  ))
