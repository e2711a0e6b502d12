# Each directory adds its C++ tests to one of these programs. The first three need only what a plain tools/test builds.
simulator_tests = []
algorithm_tests = []
tool_tests = []
component_system_tests = []
component_tool_tests = []
library_tests = []  # <orrery/test.hpp> replaces functions of the C library
# The Meson suites of a test whose cases all need further components.
with_components = ['unit', 'components']
subdir('support')
subdir('algorithms/process')
subdir('algorithms/cluster')
subdir('algorithms/cluster/balancing')
subdir('algorithms/cluster/monitoring')
subdir('algorithms/echo')
subdir('algorithms/guest')
subdir('algorithms/hashing')
subdir('algorithms/isolation')
subdir('algorithms/keyspace')
subdir('algorithms/kv')
subdir('algorithms/locking')
subdir('algorithms/placement')
subdir('algorithms/raft')
subdir('algorithms/spec')
subdir('algorithms/store')
subdir('algorithms/failover')
subdir('algorithms/membership')
subdir('algorithms/transactions')
subdir('sim')
subdir('sim/history')
subdir('sim/scenario')
subdir('sim/trace')
subdir('system')
subdir('tools')
subdir('tools/sdk/testing')
subdir('tools/engine/executor')
subdir('tools/engine/fuzz')
subdir('tools/intercept/compose')
subdir('tools/render/traffic')
subdir('tools/render/diagrams')
subdir('tools/engine/explore')
subdir('tools/render/exports')
subdir('tools/check')
subdir('tools/teach/labs')
subdir('tools/intercept')
subdir('tools/real/serve')
subdir('tools/teach/web')

test_time = get_option('b_sanitize') == 'none' ? 600 : 1200
test_support_lib = static_library('orrery_test_support', test_support_sources, override_options: quick, dependencies: common_dep)
doctest_main_lib = static_library('orrery_doctest_main', 'main.cpp', 'support/needs.cpp', 'support/pins.cpp', 'support/results.cpp',
  include_directories: root_include)
doctest_main_dep = declare_dependency(link_with: doctest_main_lib)
# A program is compiled as one unit, so each file has a namespace of its own.
test_programs = {
  'simulator': {'sources': simulator_tests, 'uses': linked_dep, 'suite': 'unit'},
  'algorithm': {'sources': algorithm_tests, 'uses': linked_dep, 'suite': 'unit'},
  'tool': {'sources': tool_tests, 'uses': linked_dep, 'suite': 'unit'},
  'component_system': {'sources': component_system_tests, 'uses': tools_dep, 'suite': with_components},
  'component_tool': {'sources': component_tool_tests, 'uses': [web_core_dep, tools_dep], 'suite': with_components},
  'library': {'sources': library_tests, 'uses': tools_dep, 'suite': with_components},
}
foreach name, program : test_programs
  # Each CHECK is one call without an exception handler, which compiles faster; what is thrown in one still fails its test case.
  arguments = ['-DDOCTEST_CONFIG_NO_TRY_CATCH_IN_ASSERTS', '-DDOCTEST_CONFIG_SUPER_FAST_ASSERTS']
  in_unit = []
  edited = []
  foreach source : program['sources']
    if edited_sources != [] and '@0@'.format(source) in edited_sources
      edited += source
    else
      in_unit += source
    endif
  endforeach
  objects = edited == [] ? [] : static_library('edited_' + name, edited, cpp_args: arguments, dependencies: common_dep,
    override_options: quick + ['unity=off']).extract_all_objects(recursive: false)
  # tools/dev/test_targets.py finds a test's program by its extra_files.
  runner = executable(name + '_tests', in_unit, objects: objects, extra_files: program['sources'], cpp_pch: pch,
    override_options: quick, cpp_args: arguments, link_with: test_support_lib,
    dependencies: [program['uses'], doctest_main_dep])
  # From the root: tests read scenarios/ and tests/data/ by relative path.
  test(name, runner, suite: program['suite'], timeout: test_time, workdir: meson.project_source_root())
endforeach
if not has_programs
  test('programs and labs', python, args: [files('support/report_skip.py'), 'programs and labs', 'x86-64 Linux'],
    suite: with_components)
endif

# A doctest program whose cases crash, hang and skip on purpose, as input for the runner.
runner_fixture = executable('runner_fixture', 'layout/runner_fixture.cpp', include_directories: root_include,
  dependencies: doctest_main_dep)
test('doctest runner', python, args: [files('layout/doctest_runner_test.py'), runner_fixture], suite: 'unit', timeout: 300)

# tests/outside/build compiles these against the installed package.
files('outside/raft_host.cpp', 'outside/examples/callbacks.cpp', 'outside/examples/check_history.cpp',
  'outside/examples/costs.cpp', 'outside/examples/embed.cpp', 'outside/examples/hashing.cpp', 'outside/examples/key_value.cpp',
  'outside/examples/server.cpp', 'outside/examples/updates.cpp', 'outside/linking/catch2.cpp', 'outside/linking/nodes.cpp')

test('one-file programs', python, args: [files('tools/sdk/testing/programs_test.py'), orrery, one_file_programs],
  suite: ['unit', 'slow'], timeout: test_time)
test('files of 1209208', python, args: [files('tools/cli/kept_files_test.py'), orrery], suite: with_components, timeout: test_time)
test('files of 28a3d85', python, args: [files('tools/cli/kept_28a3d85_test.py'), orrery], suite: with_components, timeout: test_time)
test('files of 0640210', python, args: [files('tools/cli/kept_0640210_test.py'), orrery], suite: with_components, timeout: test_time)
test('files of 6dbf2c02', python, args: [files('tools/cli/kept_6dbf2c02_test.py'), orrery], suite: with_components, timeout: test_time)
kept_library_test = executable('kept_library_303a1e0', 'data/formats/303a1e0/library_test.cpp', link_with: one_file_main,
  cpp_args: '-std=c++20', kwargs: as_users_build)
test('files of 303a1e0', python, args: [files('tools/cli/kept_303a1e0_test.py'), orrery, kept_library_test], suite: with_components,
  timeout: test_time)

# The core alone, and with each component alone. A program that links has all that it calls.
partial_programs = []
foreach component, added : {'core': []} + (get_option('b_sanitize') == 'none' ? components : {})
  if component not in ['all', 'bench']
    partial_libs = []
    foreach name, lib : libs
      partial_libs += name in core + added ? lib : []
    endforeach
    partial_programs += executable('orrery-' + component, link_whole: [partial_libs, main_lib], dependencies: common_dep)
  endif
endforeach
test('components', python, args: [files('layout/components_test.py'), orrery, partial_programs], suite: ['unit', 'slow'],
  timeout: test_time)

# What looks at the sources alone, whatever the compiler.
test('layout', python, args: files('../tools/dev/layout_check.py'), suite: ['tree', 'slow'], timeout: 120)
test('architecture diagram', python, args: [files('../tools/dev/architecture.py'), '--check'], suite: ['tree', 'quick'],
  timeout: 120)
test('docs', python, args: files('../tools/dev/docs_check.py'), suite: ['tree', 'quick'], timeout: 120)
test('docs check', python, args: files('layout/docs_check_test.py'), suite: 'tree', timeout: 120)
test('messages', python, args: files('../tools/dev/messages_check.py'), suite: ['tree', 'slow'], timeout: 120)
test('messages check', python, args: files('layout/messages_check_test.py'), suite: 'tree', timeout: 120)
test('layout check', python, args: files('layout/layout_check_test.py'), suite: 'tree', timeout: 120)
test('public headers', python, args: files('layout/public_headers_test.py'), suite: 'tree', timeout: 120)
test('programs of the release', python, args: files('layout/release_programs_test.py'), suite: 'tree', timeout: 300)
test('golden scripts check', python, args: files('layout/golden_scripts_test.py'), suite: 'tree', timeout: 120)
foreach name : ['build_progress', 'ci_run', 'embed', 'lint_selection', 'wasm_sources']
  test(name, python, args: files('layout' / name + '_test.py'), suite: 'tree', timeout: 120)
endforeach
# libclang's bindings are a package of Debian's python3 (python3-clang).
debian_python = find_program('/usr/bin/python3', 'python3')
test('random mistakes', debian_python, args: files('layout/mutate_test.py'), suite: 'tree', timeout: 120)
test('early returns', python, args: files('layout/early_return_test.py'), suite: 'tree', timeout: 120)
test('test counting', python, args: files('layout/run_tests_test.py'), suite: 'tree', timeout: 120)

# The validator of the schema is a package of Debian's python3 (python3-jsonschema), which need not be the first on PATH.
schema_python = import('python').find_installation('python3', modules: ['jsonschema'], required: false)
if not schema_python.found()
  schema_python = import('python').find_installation('/usr/bin/python3', modules: ['jsonschema'], required: false)
endif
test('schema', schema_python.found() ? schema_python : python, suite: ['unit', 'slow'], timeout: 600,
  args: [files('sim/scenario/schema_test.py'), orrery, language_schema], workdir: meson.project_source_root())

# The scripts for clusters, on Slurm's own daemons where they are installed.
test('cluster', python, args: [files('tools/cluster/cluster_test.py'), orrery], suite: ['cluster', 'slow'], timeout: 600,
  workdir: meson.project_source_root())

test('obligations', python, args: [files('tools/engine/verdict/obligations_test.py'), orrery], suite: 'unit',
  timeout: test_time, workdir: meson.project_source_root())
test('hidden failures', python, args: [files('tools/engine/fuzz/hidden_failures_test.py'), orrery], suite: 'unit',
  timeout: test_time, workdir: meson.project_source_root())
test('fuzzing a directory', python, args: [files('tools/engine/fuzz/directory_test.py'), orrery], suite: 'unit',
  timeout: test_time, workdir: meson.project_source_root())
test('questions', python, args: [files('tools/engine/fuzz/questions_test.py'), orrery], suite: 'unit', timeout: 600,
  workdir: meson.project_source_root())

test('names and labels', python, args: [files('tools/report/runs/display_names_test.py'), orrery], suite: 'unit',
  timeout: test_time)
test('names stay text', python, args: [files('tools/cli/names_test.py'), orrery], suite: 'unit', timeout: test_time)
test('replaced functions', python, args: [files('tools/sdk/testing/imports_test.py'), one_file_programs[0]],
  suite: ['unit', 'slow'], timeout: test_time)

test('first diagrams', python, args: [files('tools/report/runs/first_diagram_test.py'), orrery], suite: 'unit',
  timeout: test_time)

test('the subjects of diagrams', python, args: [files('tools/render/diagrams/show_test.py'), orrery],
  suite: 'unit', timeout: test_time, workdir: meson.project_source_root())

test('the numbers of diagrams', python, args: [files('tools/render/diagrams/numbers_test.py'), orrery],
  suite: 'unit', timeout: test_time, workdir: meson.project_source_root())

test('diagrams against traces', python, args: [files('tools/render/diagrams/svg_against_trace_test.py'), orrery],
  suite: 'unit', timeout: test_time, workdir: meson.project_source_root())

test('summaries against diagrams', python, args: [files('tools/render/diagrams/summary_against_svg_test.py'), orrery],
  suite: 'unit', timeout: test_time, workdir: meson.project_source_root())

test('faults without effect', python, args: [files('sim/scenario/faults_without_effect_test.py'), orrery], suite: 'unit',
  timeout: test_time)
test('settings', python, args: [files('sim/scenario/settings_test.py'), orrery], suite: 'unit', timeout: test_time)
test('unsuitable settings', python, args: [files('sim/scenario/unsuitable_settings_test.py'), orrery], suite: 'unit',
  timeout: test_time)
test('scenario migration', python, args: [files('sim/scenario/migration_test.py'), orrery], suite: 'unit', timeout: test_time)
test('open loop', python, args: [files('sim/scenario/open_loop_test.py'), orrery], suite: 'unit', timeout: test_time)

test('outputs of one run', python, args: [files('tools/report/runs/run_files_test.py'), orrery], suite: 'unit',
  timeout: test_time)

test('measurements', python, args: [files('tools/report/results/measurements_test.py'), orrery], suite: 'unit',
  timeout: test_time)

test('measurement titles', python, args: [files('tools/report/results/measurement_titles_test.py'), orrery],
  suite: 'unit', timeout: test_time)

test('measurements of a cluster', python, args: [files('algorithms/cluster/measurements_test.py'), orrery],
  suite: with_components, timeout: test_time)

test('swarms script', python, args: [files('tools/engine/fuzz/swarms_test.py'), orrery], suite: with_components, timeout: 600)

test('second Slurm campaign', python, args: [files('tools/cluster/second_campaign_test.py'), orrery], suite: ['cluster', 'components'],
  timeout: 600)

# PyYAML is a package of Debian's python3 (python3-yaml), which need not be the first on PATH.
yaml_python = import('python').find_installation('python3', modules: ['yaml'], required: false)
if not yaml_python.found()
  yaml_python = import('python').find_installation('/usr/bin/python3', modules: ['yaml'], required: false)
endif
test('workflows', yaml_python.found() ? yaml_python : python, args: [files('tools/workflows/workflows_test.py'), orrery],
  suite: with_components, timeout: 600)
test('generated workflows', yaml_python.found() ? yaml_python : python,
  args: [files('tools/workflows/generated_workflows_test.py'), orrery, one_file_programs[1]], suite: with_components, timeout: 600)

# Real servers on loopback, and the same in virtual time.
test('servers', python, args: [files('tools/real/serve/servers_test.py'), orrery], suite: with_components, timeout: test_time,
  workdir: meson.project_source_root())
test('connections', python, args: [files('tools/real/serve/connections_test.py'), orrery], suite: with_components,
  timeout: test_time, workdir: meson.project_source_root())

test('gradescope', python, args: [files('tools/teach/labs/gradescope_test.py'), orrery], suite: with_components,
  timeout: test_time, workdir: meson.project_source_root())

# The store's commands and scripts, with Redis as the oracle.
test('store commands', python, args: [files('tools/real/serve/commands_test.py'), orrery], suite: with_components, timeout: test_time,
  workdir: meson.project_source_root())

# The known bugs of etcd and ZooKeeper, from scripted faults.
test('findings', python, args: [files('system/findings_test.py'), orrery], suite: with_components, timeout: test_time)
# The bugs of the example applications, from the generated faults.
test('applications', python, args: [files('system/applications_test.py'), orrery], suite: with_components, timeout: 1800)
test('minimized_applications', python, args: [files('system/minimized_applications_test.py'), orrery], suite: with_components,
  timeout: 1800)
# Applications as nodes.
foreach name : ['assertions', 'compose_projects', 'containers', 'empty_passes', 'fixed_programs', 'jobs',
  'minimizing', 'saved_failures', 'services', 'start_date', 'surroundings']
  test(name, python, args: [files('tools/intercept' / name + '_test.py'), orrery], suite: with_components, timeout: test_time)
endforeach
# The Compose importer, with `docker-compose config` as the oracle.
test('compose oracle', python, args: [files('tools/intercept/compose_oracle_test.py'), orrery], suite: with_components,
  timeout: test_time)
# The image cache, and `orrery doctor`.
foreach name : ['doctor', 'images']
  test(name, python, args: [files('tools/intercept' / name + '_test.py'), orrery], suite: with_components, timeout: test_time)
endforeach
# From histories and the output of programs to verdicts.
test('history_verdicts', python, args: [files('tools/intercept/history_verdicts_test.py'), orrery], suite: with_components,
  timeout: test_time)
test('workloads', python, args: [files('tools/check/workloads_test.py'), orrery], suite: with_components, timeout: test_time)
foreach name : ['driver_kit', 'printed_history', 'printed_records', 'process_ends', 'owed_checks', 'client_answers',
    'failure_causes', 'lock_and_ring_examples', 'raft_campaigns', 'raft_examples', 'raft_records', 'state_records']
  test(name, python, args: [files('tools/intercept' / name + '_test.py'), orrery], suite: with_components, timeout: test_time)
endforeach
foreach name : ['probes', 'recovery', 'verdicts', 'verdict_properties']
  test(name, python, args: [files('tools/intercept' / name + '_test.py'), orrery], suite: with_components, timeout: test_time)
endforeach
# The built-in clients, the faults and the shortcuts of unmodified binaries.
foreach name : ['built_in_clients', 'clocks', 'network_choices', 'operator_faults', 'printed_events', 'random_draws',
  'shortcuts', 'syscall_faults', 'tcp_faults']
  test(name, python, args: [files('tools/intercept' / name + '_test.py'), orrery], suite: with_components, timeout: test_time)
endforeach
# The network interfaces of a node.
test('interfaces', python, args: [files('tools/intercept/interfaces_test.py'), orrery], suite: with_components, timeout: test_time)

# Unmodified binaries, with Linux as the oracle.
foreach name : ['programs', 'random_calls', 'scenarios', 'two_hosts']
  test('linux ' + name, python, args: [files('tools/intercept/linux' / name + '_test.py'), orrery], suite: with_components,
    timeout: test_time)
endforeach

# What a node sees of the host, and can change on it.
test('isolation', python, args: [files('tools/intercept/isolation_test.py'), orrery], suite: with_components, timeout: test_time)
foreach name : ['secrets', 'without_namespaces']
  test(name, python, args: [files('tools/intercept' / name + '_test.py'), orrery], suite: with_components, timeout: test_time)
endforeach
test('lab sandbox', python, args: [files('tools/teach/labs/sandbox_test.py'), orrery], suite: with_components, timeout: test_time)

# The debugging shell, gdb, core files, the terminal of a node and its kept files.
test('debugging', python, args: [files('tools/intercept/debugging_test.py'), orrery], suite: with_components, timeout: test_time)

# File metadata and power failures as a node sees them.
test('node-files', python, args: [files('tools/intercept/files_test.py'), orrery], suite: with_components, timeout: test_time)

# Packet captures, and the requests in diagrams, exports and `orrery why`.
test('traffic', python, args: [files('tools/intercept/traffic_test.py'), orrery], suite: with_components, timeout: test_time)

golden_options = ['--short']
if get_option('b_sanitize') != 'none'
  golden_options = ['--quick']
elif get_option('optimization') == '0'
  golden_options = ['--first']
else
  test('all golden digests', python, args: [files('../tools/dev/golden_digests.py'), orrery], suite: ['golden', 'nightly'],
    timeout: 900, workdir: meson.project_source_root())
endif
test('golden digests', python, args: [files('../tools/dev/golden_digests.py'), orrery] + golden_options, suite: ['golden', 'slow'],
  timeout: 900, workdir: meson.project_source_root())
test('sample of golden digests', python, args: [files('../tools/dev/golden_digests.py'), orrery, '--sample'], suite: ['unit', 'quick'],
  timeout: test_time, workdir: meson.project_source_root())
test('golden scripts', python, args: [files('../tools/dev/golden_scripts.py'), orrery], suite: ['golden', 'quick'], timeout: 300,
  workdir: meson.project_source_root())

if cpp.get_id() == 'clang' and cpp.has_link_argument('-fsanitize=fuzzer-no-link')
  subdir('fuzz')
endif

test('every command', python, args: [files('system/every_command_test.py'), orrery], suite: with_components, timeout: test_time)

# The manual says what the program does.
test('manual', python, args: [files('system/manual_test.py'), orrery], suite: with_components, timeout: test_time)
test('manual site', python, args: [files('system/manual_site_test.py'), orrery], suite: with_components, timeout: test_time)
test('generated reference', python, args: [files('../tools/dev/reference.py'), orrery, '--check'], suite: ['unit', 'slow'],
  timeout: test_time)

test('outputs', python, args: [files('tools/base/output/outputs_test.py'), orrery], suite: with_components, timeout: test_time)
