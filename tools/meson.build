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
subdir('engine/signature')
subdir('engine/verdict')
subdir('engine/run')
subdir('engine/shrink')
subdir('engine/replay')
subdir('engine/explore')
subdir('engine/fuzz')
subdir('report/verdict')
subdir('report/results')
subdir('report/runs')
subdir('report/diagrams')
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

# Each library is one compile step, and a further one costs about as much as 3,000 lines. Keep each under 3 GB of memory,
# as tools/dev/compile_cost.py shows it. The linker keeps the first copy of an inline function, so the optimized ones come first.
libraries = {
  'sim': {'level': warm, 'args': xxhash_dispatches ? ['-DORRERY_XXHASH_DISPATCHES'] : [],
    'sources': [process_sources, sim_world_sources, sim_plan_sources, sim_scripting_sources, sim_faults_sources,
      sim_driver_sources, sim_run_sources, history_sources, sim_language_sources, sim_measure_sources, json_parser_sources, trace_sources]},
  'raft': {'level': warm, 'args': is_fully_optimized ? [] : ['-DORRERY_FLATTEN='],
    'sources': [echo_sources, kv_sources, raft_sources, spec_sources, sim_search_sources, sim_shrink_sources]},
  'rings_and_locks': {'level': warm,
    'sources': [hashing_sources, placement_sources, store_sources, locking_sources, node_list_sources, hash_command_sources]},
  'clusters': {'level': warm,
    'sources': [failover_sources, membership_sources, monitoring_sources, balancing_sources, cluster_sources]},
  'explore': {'level': warm,
    'sources': [sim_explore_sources, explore_sources, explore_seeds_sources, explore_report_sources, explore_command_sources]},
  'checkers': {'level': warm,
    'sources': [recorded_history_sources, spec_checker_sources, isolation_sources, transactions_sources]},
  'check': {'level': warm, 'sources': [histories_sources, check_command_sources]},
  'store': {'level': warm, 'uses': lua_dep,
    'sources': [keyspace_sources, lua_sources, real_world_sources, host_sources, serve_sources,
      live_sources, real_command_sources]},
  'linux': {'level': warm, 'sources': linux_sources},
  'nodes': {'level': warm, 'sources': [programs_sources, maelstrom_sources]},
  'bench': {'level': warm, 'sources': [bench_sources, bench_command_sources]},
  'node': {'level': warm, 'sources': [node_sources, property_sources]},
  'base': {'level': cool, 'args': ['-DORRERY_VERSION="' + meson.project_version() + '"', '-DORRERY_DATA="' + data_folder + '"'],
    'sources': [scenario_sources, console_sources, input_sources, output_sources, scaffold_sources, embedded_source,
      pcap_sources, events_sources, html_sources]},
  'engine': {'level': cool, 'uses': own_systems,
    'sources': [executor_sources, signature_sources, verdict_sources, run_scenario_sources, shrink_sources, replay_sources,
      fuzz_sources, verdict_report_sources, reports_sources, runs_sources, fuzz_report_sources, catalog_sources, templates_sources,
      commands_sources]},
  'diagrams': {'level': cool,
    'sources': [drawn_trace_sources, traffic_sources, drawn_events_sources, diagrams_sources, exports_sources,
      placed_figures_sources, drawn_runs_sources, guest_words_sources, reruns_sources, decisive_event_sources, why_sources,
      diagram_command_sources, http_syntax_sources]},
  'testing': {'level': cool, 'sources': testing_sources},
  'built_in': {'level': cool, 'sources': built_in_sources},
  'program_tools': {'level': cool,
    'sources': [variables_sources, program_tools_sources, compose_sources, programs_command_sources, labs_sources, labs_command_sources]},
  'lessons': {'level': cool, 'sources': [pages_sources, lessons_command_sources]},
}
core = ['sim', 'raft', 'base', 'engine', 'packages', 'commit']
# No program of ours has these, because they replace functions of the C library.
only_for_tests = ['node', 'testing', 'built_in']
# The libraries that each component adds to the core. cli/commands/stand_ins.cpp says which commands and systems need it.
components = {
  'diagrams': ['diagrams'],
  'hashing': ['rings_and_locks'],
  'locking': ['rings_and_locks'],
  'hosted': ['guest'],
  'explore': ['explore', 'diagrams'],
  'histories': ['check', 'checkers', 'diagrams'],
  'lessons': ['lessons', 'diagrams'],
}
foreach name : ['failover', 'membership', 'clusters']
  components += {name: ['clusters', 'rings_and_locks']}
endforeach
foreach name : ['programs', 'labs']
  components += {name: components['histories'] + ['linux', 'nodes', 'program_tools', 'rings_and_locks']}
endforeach
components += {'store': components['histories'] + ['store']}

# Every event of most tests passes through these. With sanitizers, they alone are worth optimizing and checking inline.
busiest = get_option('b_sanitize') != 'none' and get_option('optimization') == 'g' ? ['sim', 'raft'] : []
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
# Weak definitions of what the core calls in components. They count only where a component is not linked whole beside them.
stand_ins_source = files('cli/commands/stand_ins.cpp')
stand_ins_lib = static_library('orrery_stand_ins', stand_ins_source, override_options: cool, dependencies: common_dep,
  build_by_default: false)
# Enough for <orrery/test.hpp> without Test::main().
test_libs = []
foreach name, lib : libs
  test_libs += name in core + ['explore', 'checkers', 'node', 'diagrams', 'testing'] ? lib : []
endforeach
test_only_dep = declare_dependency(link_whole: test_libs + [commit_lib, no_packages_lib, stand_ins_lib], dependencies: common_dep)
# What is installed has neither the adapters of hosted libraries nor the peers of benchmarks.
plain_libs = [plain_guest_lib, no_packages_lib, no_peers_lib, commit_lib]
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
# For tests: the core and the components that have been asked for so far.
linked_dep = declare_dependency(link_whole: [linked_libs, stand_ins_lib], dependencies: common_dep)
main_lib = static_library('orrery_main', main_source, stand_ins_source, override_options: cool, dependencies: common_dep,
  build_by_default: not within)
linked_program = executable('orrery-linked', link_whole: [linked_libs, main_lib], dependencies: common_dep,
  build_by_default: not within)
# Renamed into place, so that a command which starts during a build never finds half a program.
orrery = custom_target('orrery', input: linked_program, output: 'orrery', build_by_default: not within,
  command: ['sh', '-c', 'cp -- "$0" "$1.new" && mv -f -- "$1.new" "$1"', '@INPUT@', '@OUTPUT@'])
