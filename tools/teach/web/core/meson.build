# The interface between the web page and the simulator. The page uses it as WebAssembly (tools/web/build); this native
# build is for its tests.
web_core_sources = files(
  'bug_search.cpp',
  'changes.cpp',
  'ending.cpp',
  'explanation.cpp',
  'exports.cpp',
  'futures.cpp',
  'library.cpp',
  'moment.cpp',
  'outline.cpp',
  'questions.cpp',
  'session.cpp',
  'timeline.cpp',
  'verdict.cpp',
  'violation.cpp',
  'words.cpp',
)
web_core_lib = static_library('orrery_web_core', web_core_sources, build_by_default: false, override_options: cool,
  dependencies: common_dep)
web_core_dep = declare_dependency(link_with: web_core_lib)
