library_tests += files(
  'agreement_test.cpp',
  'built_in_test.cpp',
  'c_library_test.cpp',
  'callbacks_test.cpp',
  'citations_test.cpp',
  'counterexample_test.cpp',
  'generated_test.cpp',
  'nodes_test.cpp',
  'properties_test.cpp',
  'records_test.cpp',
  'user_code_test.cpp',
  'variation_test.cpp',
)

# Whole programs, as users write them. gdb needs the sample's debug information.
as_users_build = {'include_directories': [root_include, include_directories('../../../../tools/sdk/include')],
  'override_options': ['optimization=0', 'unity=off'], 'dependencies': tools_dep}
one_file_programs = [executable('sample', 'sample.cpp', cpp_args: '-g', kwargs: as_users_build)]
one_file_main = static_library('one_file_main', '../../../../tools/cli/templates/project/one_file/main.cpp',
  override_options: ['optimization=0'])
foreach source : ['cli/templates/project/one_file/test.cpp', 'sdk/examples/lease_lock.cpp', 'sdk/examples/paxos.cpp',
    'sdk/examples/two_phase_commit.cpp', 'sdk/examples/replicated_counter.cpp', 'sdk/examples/fenced_storage.cpp']
  one_file_programs += executable('example_' + fs.stem(source), '../../../../tools' / source, link_with: one_file_main,
    kwargs: as_users_build)
endforeach
alias_target('one_file_programs', one_file_programs)
