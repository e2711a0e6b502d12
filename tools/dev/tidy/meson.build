# Only tools/lint builds this.
llvm_config = find_program('llvm-config', required: false)
if llvm_config.found()
  shared_module('skip_system_headers', 'skip_system_headers.cpp', build_by_default: false, override_options: ['cpp_std=c++17'],
    cpp_args: ['-isystem' + run_command(llvm_config, '--includedir', check: true).stdout().strip(), '-fno-rtti'])
endif
