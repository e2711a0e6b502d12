# tools/dev/layout_rules.py says which of these directories may include which.
subdir('base/console')
subdir('base/input')
subdir('base/output')
subdir('base/scaffold')
subdir('render/traffic')
subdir('render/events')
subdir('render/diagrams')
subdir('render/exports')
subdir('render/html')
subdir('check')
subdir('intercept')
subdir('intercept/maelstrom')
subdir('intercept/compose')
subdir('engine/executor')
subdir('engine/verdict')
subdir('engine/campaign')
subdir('engine/run')
subdir('engine/shrink')
subdir('engine/replay')
subdir('engine/explore')
subdir('engine/fuzz')
subdir('report/verdict')
subdir('report/results')
subdir('report/runs')
subdir('report/why')
subdir('report/explore')
subdir('report/fuzz')
subdir('real/host')
subdir('real/serve')
subdir('real/live')
subdir('teach/pages')
subdir('teach/labs')
subdir('teach/web/core')
subdir('dev/bench')
subdir('cli/templates')
subdir('cli/commands')
subdir('sdk/testing')
subdir('sdk/built_in')
subdir('cli/wasm')
subdir('check/commands')
subdir('intercept/commands')
subdir('real/commands')
subdir('teach/commands')
subdir('dev/commands')

# Each library is one compile step. A larger one takes more memory and keeps other processors waiting; each further one costs
# about as much as 2,000 lines. The linker keeps the first copy of an inline function, so the optimized libraries come first.
libraries = {
  'sim': {'level': warm, 'args': xxhash_dispatches ? ['-DORRERY_XXHASH_DISPATCHES'] : [],
    'sources': [process_sources, sim_world_sources, sim_plan_sources, sim_faults_sources, sim_run_sources]},
  'sim_checks': {'level': warm,
    'sources': [history_sources, recorded_history_sources, sim_language_sources, sim_measure_sources, sim_search_sources,
      sim_shrink_sources, spec_sources]},
  'raft': {'level': warm, 'sources': [kv_sources, raft_sources]},
  'trace': {'level': warm, 'sources': trace_sources},
  'hashing': {'level': warm, 'sources': [hashing_sources, placement_sources, store_sources, hash_command_sources]},
  'locking': {'level': warm, 'sources': locking_sources},
  'failover': {'level': warm, 'sources': failover_sources},
  'membership': {'level': warm, 'sources': membership_sources},
  'cluster': {'level': warm, 'sources': [monitoring_sources, balancing_sources, cluster_sources]},
  'explore': {'level': warm, 'sources': [sim_explore_sources, explore_sources, explore_seeds_sources, explore_report_sources]},
  'explore_command': {'level': cool, 'sources': explore_command_sources},
  'isolation': {'level': warm, 'sources': [isolation_sources, transactions_sources]},
  'check': {'level': warm, 'sources': [histories_sources, check_command_sources]},
  'keyspace': {'level': warm, 'uses': lua_dep, 'sources': [keyspace_sources, lua_dep.found() ? lua_sources : no_lua_sources]},
  'real': {'level': warm, 'sources': [host_sources, serve_sources, live_sources, real_command_sources]},
  'linux': {'level': warm, 'sources': linux_sources},
  'nodes': {'level': warm, 'sources': [programs_sources, maelstrom_sources]},
  'bench': {'level': warm, 'sources': [bench_sources, bench_command_sources]},
  'node': {'level': warm, 'sources': [node_sources, property_sources]},
  'base': {'level': cool, 'args': ['-DORRERY_VERSION="' + meson.project_version() + '"', '-DORRERY_DATA="' + data_folder + '"'],
    'sources': [scenario_sources, console_sources, input_sources, output_sources, scaffold_sources, embedded_source]},
  'render': {'level': cool, 'args': traffic_args + diagrams_args,
    'sources': [traffic_sources, events_sources, diagrams_sources, exports_sources, html_sources]},
  'engine': {'level': cool,
    'sources': [executor_sources, verdict_sources, campaign_sources, run_scenario_sources, shrink_sources, replay_sources,
      fuzz_sources]},
  'report': {'level': cool, 'sources': [verdict_report_sources, reports_sources, runs_sources, why_sources, fuzz_report_sources]},
  'cli': {'level': cool, 'uses': own_systems,
    'sources': [guest_words_sources, catalog_sources, templates_sources, commands_sources]},
  'testing': {'level': cool, 'sources': testing_sources},
  'built_in': {'level': cool, 'sources': built_in_sources},
  'program_tools': {'level': cool, 'sources': [program_tools_sources, compose_sources, programs_command_sources]},
  'lessons': {'level': cool, 'sources': [pages_sources, lessons_command_sources]},
  'labs': {'level': cool, 'sources': [labs_sources, labs_command_sources]},
}
core = ['sim', 'sim_checks', 'raft', 'trace', 'base', 'render', 'engine', 'report', 'cli', 'packages', 'commit']
# No program of ours has these, because they replace functions of the C library.
only_for_tests = ['node', 'testing', 'built_in']
# The libraries that each component adds to the core. cli/commands/stand_ins.cpp says which commands and systems need it.
components = {
  'hashing': ['hashing'],
  'locking': ['locking'],
  'failover': ['failover'],
  'membership': ['membership'],
  'clusters': ['cluster', 'failover', 'hashing'],
  'hosted': ['guest'],
  'explore': ['explore', 'explore_command'],
  'histories': ['check', 'isolation'],
  'lessons': ['lessons'],
}
components += {
  'store': components['histories'] + ['keyspace', 'real'],
  'programs': components['histories'] + ['linux', 'nodes', 'program_tools', 'locking'],
}
components += {'labs': components['programs'] + ['labs']}

# Every event of most tests passes through these. With sanitizers, they alone are worth optimizing and checking inline.
busiest = get_option('b_sanitize') != 'none' and get_option('optimization') == 'g' ? ['sim', 'sim_checks', 'raft', 'trace'] : []
inline_checks = cpp.get_id() == 'gcc' ? ['--param=asan-instrumentation-with-call-threshold=7000'] : []

libs = {}
program_libs = []
installed_libs = []
foreach name, library : libraries
  if name in busiest
    library += {'level': ['optimization=1'], 'args': library.get('args', []) + inline_checks}
  endif
  if not has_programs and name in ['linux', 'nodes']
    continue
  endif
  settings = {'cpp_args': library.get('args', []), 'dependencies': [common_dep, library.get('uses', [])],
    'build_by_default': not within}
  in_unit = []
  edited = []
  foreach group : library['sources']
    foreach source : [] + group
      if edited_sources != [] and '@0@'.format(source) in edited_sources
        edited += source
      else
        in_unit += source
      endif
    endforeach
  endforeach
  objects = edited == [] ? [] : static_library('orrery_edited_' + name, edited, kwargs: settings,
    override_options: library['level'] + ['unity=off']).extract_all_objects(recursive: false)
  libs += {name: static_library('orrery_' + name, in_unit, objects: objects, override_options: library['level'], cpp_pch: pch,
    kwargs: settings)}
  installed_libs += libs[name]
  program_libs += name in only_for_tests ? [] : libs[name]
endforeach
# All of Orrery but main().
tools_dep = declare_dependency(link_with: installed_libs + [guest_lib, packages_lib, peers_lib, commit_lib],
  dependencies: common_dep)
# Enough for <orrery/test.hpp> without Test::main().
test_libs = [commit_lib, no_packages_lib,
  static_library('orrery_no_commands', no_commands_source, build_by_default: false, dependencies: common_dep)]
foreach name : ['sim', 'sim_checks', 'trace', 'explore', 'node', 'base', 'render', 'engine', 'report', 'testing']
  test_libs += libs[name]
endforeach
test_only_dep = declare_dependency(link_with: test_libs, dependencies: common_dep)
# What is installed has neither the adapters of hosted libraries nor the peers of benchmarks.
plain_libs = [echo_lib, plain_guest_lib, no_packages_lib, no_peers_lib, commit_lib]
installed_libs += plain_libs
program_libs += plain_libs
libs += {'guest': guest_lib, 'packages': packages_lib, 'peers': peers_lib, 'commit': commit_lib}
components += {'bench': libs.keys(), 'all': libs.keys()}

# tools/dev/build.py keeps this property in the build directory, and adds to it when a component is first used.
linked = core
foreach component : meson.get_external_property('orrery_components', ['all'])
  linked += components[component]
endforeach
linked_libs = []
foreach name, lib : libs
  linked_libs += name in linked and name not in only_for_tests ? lib : []
endforeach
main_source = files('cli/commands/main.cpp')
main_lib = static_library('orrery_main', main_source, 'cli/commands/stand_ins.cpp', override_options: cool,
  dependencies: common_dep, build_by_default: not within)
linked_program = executable('orrery-linked', link_whole: [linked_libs, main_lib], dependencies: common_dep,
  build_by_default: not within)
# Renamed into place, so that a command which starts during a build never finds half a program.
orrery = custom_target('orrery', input: linked_program, output: 'orrery', build_by_default: not within,
  command: ['sh', '-c', 'cp -- "$0" "$1.new" && mv -f -- "$1.new" "$1"', '@INPUT@', '@OUTPUT@'])
