# Orrery for other projects: a dependency called `orrery`, or what `meson install` puts in place: the program with its
# manual, scenarios and completions; the library with its headers, a pkg-config file and a CMake package.
library_include = include_directories('include', is_system: true)
user_flags = ['-ffp-contract=off']  # with fused multiply-add, the digests of a user's code would depend on the machine
if meson.is_subproject()
  foreach name, libraries : {'orrery': tools_dep, 'orrery-test': test_only_dep}
    meson.override_dependency(name, declare_dependency(dependencies: libraries, compile_args: user_flags,
      include_directories: [library_include, include_directories('../..', is_system: true)]))
  endforeach
  subdir_done()
endif

orrery_lib = library('orrery', link_whole: installed_libs,  # whole: what no command needs is there for those who embed it
  link_args: ['-Wl,-Bsymbolic-functions'],  # its own calls don't ask where a function is
  dependencies: [archive_dep, fmt_dep, lua_dep, nettle_dep, nghttp2_dep, pcre2_dep, pugixml_dep, threads_dep, unistring_dep,
    xxhash_lib_dep, yaml_dep, zlib_dep],
  version: meson.project_version(), soversion: meson.project_version(), install: true)
subdir('program')

# Headers keep the paths that they have here, below one folder.
header_folder = get_option('includedir') / 'orrery'
install_headers('include/orrery/built_in.hpp', 'include/orrery/main.hpp', 'include/orrery/serve.hpp', 'include/orrery/test.hpp',
  subdir: 'orrery')
fs.read('public_headers.txt')  # so that Meson reconfigures when the list changes
public_headers = run_command(python, files('../dev/public_headers.py'), meson.project_source_root(), check: true)
foreach header : public_headers.stdout().strip().split('\n')
  install_headers('../..' / header, install_dir: header_folder / fs.parent(header))
endforeach

# As words, not as the target: that would ask for the packages of all that it was built with, header-only ones too.
static_needs = ['fmt', 'libarchive', 'libnghttp2', 'libpcre2-8', 'libxxhash', 'lua5.1-c++', 'nettle', 'pugixml', 'yaml-0.1', 'zlib']
static_libs = get_option('default_library') == 'static' ? ['-lunistring'] : []
import('pkgconfig').generate(name: 'orrery', subdirs: ['.', 'orrery'], libraries: ['-L${libdir}', '-lorrery'] + static_libs,
  requires: get_option('default_library') == 'static' ? static_needs : [], extra_cflags: user_flags,
  description: 'Deterministic simulation of distributed systems')

# Both files find the rest from where they are, so that the whole can be moved.
up = '../..'  # from lib/cmake/orrery to lib
foreach part : get_option('libdir').split('/')
  up += '/..'
endforeach
foreach input, output : {'orreryConfig.cmake.in': 'orreryConfig.cmake', 'orreryConfigVersion.cmake.in': 'orreryConfigVersion.cmake'}
  configure_file(input: input, output: output, install_dir: get_option('libdir') / 'cmake' / 'orrery',
    configuration: {'HEADERS': up / get_option('includedir'), 'VERSION': meson.project_version(),
      'FLAGS': ';'.join(user_flags)})
endforeach

files('examples/fenced_storage.cpp', 'examples/lease_lock.cpp', 'examples/mailbox/test.cpp', 'examples/paxos.cpp',
  'examples/replicated_counter.cpp', 'examples/two_phase_commit.cpp')
install_subdir('examples', install_dir: get_option('datadir') / 'orrery')
# gdb looks for a library's script under the library's own path.
install_data('liborrery-gdb.py', rename: 'liborrery.so.' + meson.project_version() + '-gdb.py',
  install_dir: get_option('datadir') + '/gdb/auto-load' + get_option('prefix') / get_option('libdir'))

install_subdir('../../scenarios', install_dir: get_option('datadir') / 'orrery',
  exclude_directories: ['pictures'])
# What the lessons of a site link to (scenarios/courses.json).
foreach reference : ['failover/reference/reference', 'locking/reference/lease/reference',
    'locking/reference/lease/reference_client', 'locking/reference/service/reference',
    'membership/reference/heartbeat_reference', 'membership/reference/reference',
    'raft/reference/reference', 'store/reference/reference']
  install_data('../../algorithms' / reference + '.hpp', '../../algorithms' / reference + '.cpp',
    install_dir: get_option('datadir') / 'orrery' / 'algorithms' / fs.parent(reference))
endforeach
# The page of `orrery play`, if tools/web/build has made it.
web_page = meson.project_source_root() / 'build-web' / 'orrery.html'
if fs.is_file(web_page)
  install_data(web_page, install_dir: get_option('datadir') / 'orrery')
endif

configure_file(input: '../real/serve/orrery.service', output: 'orrery.service', install_dir: 'lib/systemd/system',
  configuration: {'BINDIR': get_option('prefix') / get_option('bindir')})

# From --help: orrery.1, a page for each command, completions.
manual_commands = ['bench', 'catalogue', 'check', 'debug', 'describe', 'diff', 'doctor', 'draw', 'explore', 'figures', 'fmt',
  'fuzz', 'hash', 'lab', 'list', 'live', 'maelstrom', 'merge', 'mutants', 'new', 'pack', 'play', 'recheck', 'run', 'schema',
  'serve', 'shell', 'show', 'shrink', 'validate', 'why']
manual_pages = ['orrery.1']
foreach command : manual_commands
  manual_pages += 'orrery-' + command + '.1'
endforeach
share = get_option('datadir')
places = []
foreach manual_page : manual_pages
  places += get_option('mandir') / 'man1'
endforeach
manual = custom_target('manual', command: [python, files('../dev/manual.py'), installed_program, '@OUTDIR@'],
  output: manual_pages + ['orrery', '_orrery', 'orrery.fish'], install: true,
  install_dir: places + [share / 'bash-completion/completions', share / 'zsh/vendor-completions', share / 'fish/vendor_completions.d'])

# From --help and `orrery list`. Always rebuilt, because one page also depends on every scenario.
reference_pages = custom_target('reference', command: [python, files('../dev/reference.py'), installed_program, '--out', '@OUTDIR@'],
  output: ['command-options.md', 'properties.md', 'system-options.md', 'shipped-scenarios.md'], build_always_stale: true,
  install: true, install_dir: share / 'doc/orrery')

# All that `meson install` needs, and none of the tests.
alias_target('installed', installed_program, orrery_lib, manual, reference_pages)
