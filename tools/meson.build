# Each folder is a room: tools/dev/layout_rules.py says on which others it stands. Three are the ground of all, and are
# compiled as one library.
subdir('console')
subdir('input')
subdir('processes')
ground_lib = static_library('orrery_ground', [console_sources, input_sources, processes_sources],
  include_directories: root_include, override_options: cool, link_with: commit_lib,
  cpp_args: ['-DORRERY_VERSION="' + meson.project_version() + '"', '-DORRERY_DATA="' + data_folder + '"'],
  dependencies: [catalog_dep, cli11_dep, fmt_dep, json_dep, scenario_dep, sim_dep, trace_dep, zlib_dep])
ground_dep = declare_dependency(include_directories: root_include, link_with: ground_lib,
  dependencies: [catalog_dep, cli11_dep, fmt_dep, json_dep, scenario_dep, sim_dep, trace_dep, zlib_dep])
subdir('diagrams')
subdir('exports')
subdir('histories')
subdir('programs')
subdir('maelstrom')
subdir('host')
subdir('serve')
subdir('bench')
subdir('campaign')
subdir('compose')

# What `orrery new` writes: the echo system under another name, and what a project has around it.
embedded_source = custom_target('embedded.cpp', output: 'embedded.cpp', depfile: 'embedded.d',
  command: [python, files('dev/embed.py'), '@OUTPUT@', '@DEPFILE@', 'embedded_files', meson.project_source_root(), '@INPUT@'],
  input: echo_files + files(
    'templates/chaos.json',
    'templates/crash.json',
    'templates/programs/README.md',
    'templates/programs/ci.yml',
    'templates/project/CMakeLists.txt',
    'templates/project/README.md',
    'templates/project/gitignore',
    'templates/project/main.cpp',
    'templates/project/meson.build',
    'templates/project/orrery.wrap',
    'templates/project/test.yml',
  ))

subdir('shrink')
subdir('reports')
subdir('runs')

templates_sources = files(
  'templates/filled_template.cpp',
  'templates/new_file.cpp',
  'templates/new_programs.cpp',
  'templates/new_system.cpp',
)

# The program: everything but main is in libraries, so that tests reach it and two cores compile it.
tools_lib = static_library('orrery_tools',
  [reports_sources, runs_sources, shrink_sources, templates_sources, embedded_source],
  include_directories: root_include, override_options: cool,
  dependencies: [bench_dep, campaign_dep, compose_dep, diagrams_dep, exports_dep, ground_dep, hashing_dep, histories_dep])
tools_parts_dep = declare_dependency(include_directories: root_include, link_with: tools_lib,
  dependencies: [bench_dep, campaign_dep, compose_dep, diagrams_dep, exports_dep, ground_dep, hashing_dep, histories_dep])

subdir('explore')
subdir('live')
subdir('web/core')
subdir('labs')

commands_sources = files(
  'commands/cli.cpp',
  'commands/cmd_bench.cpp',
  'commands/cmd_catalogue.cpp',
  'commands/cmd_check.cpp',
  'commands/cmd_describe.cpp',
  'commands/cmd_diff.cpp',
  'commands/cmd_draw.cpp',
  'commands/cmd_explore.cpp',
  'commands/cmd_figures.cpp',
  'commands/cmd_fmt.cpp',
  'commands/cmd_fuzz.cpp',
  'commands/cmd_hash.cpp',
  'commands/cmd_lab.cpp',
  'commands/cmd_list.cpp',
  'commands/cmd_live.cpp',
  'commands/cmd_maelstrom.cpp',
  'commands/cmd_merge.cpp',
  'commands/cmd_mutants.cpp',
  'commands/cmd_new.cpp',
  'commands/cmd_play.cpp',
  'commands/cmd_run.cpp',
  'commands/cmd_schema.cpp',
  'commands/cmd_serve.cpp',
  'commands/cmd_show.cpp',
  'commands/cmd_shrink.cpp',
  'commands/cmd_validate.cpp',
  'commands/cmd_why.cpp',
  'commands/fuzz_explore.cpp',
  'commands/fuzz_files.cpp',
  'commands/fuzz_known.cpp',
  'commands/fuzz_options.cpp',
  'commands/testbed.cpp',
  'pages/answer_trials.cpp',
  'pages/bounded_run.cpp',
  'pages/catalogue.cpp',
  'pages/courses.cpp',
  'pages/deck_page.cpp',
  'pages/figures_page.cpp',
  'pages/html.cpp',
  'pages/lesson_page.cpp',
  'pages/lesson_run.cpp',
  'pages/lesson_slides.cpp',
  'pages/light_svg.cpp',
  'pages/load_sieve.cpp',
  'pages/page_figures.cpp',
  'pages/printed_page.cpp',
  'pages/reference_page.cpp',
  'pages/sheet.cpp',
  'pages/sheet_check.cpp',
  'pages/sheet_pictures.cpp',
  'pages/sheet_words.cpp',
  'pages/shown_run.cpp',
  'pages/site_folder.cpp',
  'pages/site_index.cpp',
  'pages/site_parts.cpp',
  'pages/site_progress.cpp',
  'pages/slide.cpp',
  'pages/told_text.cpp',
  'pages/web_page.cpp',
  'pages/wording.cpp',
  'why/decision_figure.cpp',
  'why/decision_words.cpp',
  'why/why_page.cpp',
)
commands_lib = static_library('orrery_commands', commands_sources, include_directories: root_include, override_options: cool,
  dependencies: [explore_dep, labs_dep, live_dep, maelstrom_dep, programs_dep, serve_dep, tools_parts_dep])
tools_dep = declare_dependency(link_with: commands_lib, dependencies: [explore_dep, labs_dep, live_dep, maelstrom_dep, programs_dep, serve_dep, tools_parts_dep])
# Of the copies of an inline function the linker keeps the first: it shall be one that is optimised.
orrery = executable('orrery', 'commands/main.cpp', install: for_others and not within,
  link_whole: [process_lib, sim_world_lib, sim_faults_lib, sim_measure_lib, sim_run_lib, raft_lib, kv_lib, trace_lib, history_lib,
    isolation_lib, histories_lib],
  dependencies: tools_dep)
