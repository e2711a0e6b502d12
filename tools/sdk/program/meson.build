# In a directory of its own, because the Bash completion beside the manual pages is also called `orrery`.
installed_program = executable('orrery', main_source, link_whole: program_libs, dependencies: common_dep, install: true)
# tools/dev/archive compiles this file itself. The target gives clang-tidy and editors a compile command.
static_library('orrery_static_support', 'static_support.cpp', build_by_default: false, dependencies: common_dep)
