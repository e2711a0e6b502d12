# Orrery's build. Each directory lists its sources, one a line and sorted. tools/meson.build groups them into static libraries,
# each compiled as one unit, and those into the core and its components. tools/dev/layout_check.py enforces who may include whom.
project('orrery', 'cpp',
  version: '0.1.0',
  meson_version: '>=1.0.0',
  default_options: [
    'warning_level=3',
    'buildtype=release',
    'optimization=2',
    'b_ndebug=false',
    'b_lundef=false',
    'b_pch=false',
    'unity=on',
    'unity_size=1000',
  ],
)

cpp = meson.get_compiler('cpp')
if cpp.get_id() == 'gcc' and cpp.version().version_compare('<16')
  error('Orrery needs GCC 16 or later, but this is GCC ' + cpp.version() + '. Set CXX to choose another compiler.')
endif
add_project_arguments(
  '-std=c++23',  # not as cpp_std, for which Debian 12's Meson lacks this value
  '-Wconversion',
  '-Wsign-conversion',
  '-ffp-contract=off',  # a fused multiply-add rounds once, not twice: digests would differ between machines
  language: 'cpp',
)
if cpp.get_id() == 'gcc' or get_option('unity') == 'off'
  # Clang takes it for shadowing when two files have a name each for themselves and are compiled as one.
  add_project_arguments('-Wshadow', language: 'cpp')
endif
within = meson.is_subproject()
# What is installed or linked into other programs can stand anywhere; code that can't is 4 % quicker, and tools/run asks for
# that (b_staticpic).
for_others = within or get_option('b_staticpic')
if for_others
  add_project_arguments('-fno-semantic-interposition', language: 'cpp')
else
  add_project_arguments('-fno-pie', language: 'cpp')
  add_project_link_arguments('-no-pie', language: 'cpp')
endif
if within
  add_project_arguments('-w', '-g0', language: 'cpp')  # its warnings and its insides are ours
else
  # Unity files name their sources by absolute paths. Without those in the objects, ccache can share them between clones.
  add_project_arguments('-ffile-prefix-map=' + meson.project_build_root() + '=.', language: 'cpp')
endif
if cpp.get_id() == 'gcc'
  # A tenth of the compiling went into looking for memory that could be freed, of which there was little: KiB before it looks.
  add_project_arguments('--param=ggc-min-heapsize=524288', language: 'cpp')
  # After inlining, g++ warns wrongly about counted references, where it can't see that the count was not 0.
  # -O3 adds writes behind the end of fmt's buffers that can't happen.
  add_project_arguments('-Wno-use-after-free', '-Wno-stringop-overflow', language: 'cpp')
  # With inlining or sanitizers, it takes checked optionals and the unused alternatives of a variant for uninitialized.
  add_project_arguments('-Wno-maybe-uninitialized', language: 'cpp')
endif
if get_option('b_sanitize') != 'none'
  add_project_arguments('-fno-sanitize-recover=all', '-fno-omit-frame-pointer', language: 'cpp')
  # These checks were half of the compiling, and what is left of AddressSanitizer sees what comes of nearly all of it.
  # -Dcpp_args comes later and can bring them back: tools/test --all does.
  add_project_arguments('-fno-sanitize=null,vptr,alignment,object-size,pointer-overflow',
    '-fno-sanitize-address-use-after-scope', language: 'cpp')
  if cpp.get_id() == 'gcc'
    # AddressSanitizer checks in calls instead of inline: a quarter less to compile.
    add_project_arguments('--param=asan-instrumentation-with-call-threshold=0', language: 'cpp')
  endif
endif

# By default everything is compiled with -O2. A checkout's scripts pass -Doptimization=g to build faster. Then, and in a
# subproject, optimization is spent where simulated runs spend their time, and a library takes one of three levels:
#   hot   small libraries: a system of your own, benchmarks
#   warm  the simulator, algorithms and the system-call layer
#   cool  the rest; -Og compiles no slower than -O0
# With sanitizers, tools/meson.build names the few libraries that are optimized.
hot = []
warm = []
cool = []
if within or (get_option('optimization') == 'g' and get_option('b_sanitize') == 'none')
  hot = ['optimization=2']
  warm = ['optimization=1']
  cool = ['optimization=g']
endif
is_fully_optimized = not within and get_option('optimization') in ['2', '3']
# A library is compiled as one file, because much of the compile time goes into parsing the same headers and instantiating the
# same templates. -Dunity=off compiles each file by itself. A subproject gets its parent's options, so each library repeats ours.
if within
  joined = ['unity=on', 'unity_size=1000']
  hot += joined
  warm += joined
  cool += joined
endif
# `tools/test --edit` takes these sources out of their units, so that an edit recompiles one file.
edited_sources = meson.get_external_property('orrery_edited', [])
# For tools/build, which compiles each file by itself (b_pch): the headers of the standard library, fmt and JSON are parsed once.
pch = within ? [] : meson.project_source_root() / 'tools/dev/precompiled.hpp'
# The tests' own code takes no time worth more.
quick = get_option('optimization') in ['2', '3'] ? ['optimization=g'] : []

root_include = include_directories('.')
fmt_dep = dependency('fmt', include_type: 'system')
# Digests take the library, which may know how wide the processor is; others compile the header in (XXH_INLINE_ALL).
# At -Og g++ can't inline all that version 0.8.3 insists on.
xxhash_lib_dep = dependency('libxxhash', include_type: 'system')
xxhash_dep = declare_dependency(
  dependencies: xxhash_lib_dep.partial_dependency(compile_args: true, includes: true),
  compile_args: get_option('optimization') == 'g' and hot == [] ? ['-DXXH_NO_INLINE_HINTS=1'] : [])
json_dep = dependency('nlohmann_json', include_type: 'system')
# SHA-1 (Nettle) and CRC-32 (zlib), as deployed rings use them.
nettle_dep = dependency('nettle', include_type: 'system')
zlib_dep = dependency('zlib', include_type: 'system')
threads_dep = dependency('threads')
cli11_dep = dependency('CLI11', include_type: 'system')
# A header and nothing else; Debian describes it to CMake only, which need not be there.
# The file is asked for first: that a compiler has not found a header Meson remembers for ever.
fs = import('fs')
has_doctest = fs.is_file('/usr/include/doctest/doctest.h') or cpp.has_header('doctest/doctest.h')
no_dep = dependency('', required: false)
# Hosted libraries and the peers of benchmarks are used where they are found. What is installed does without them.
canonical_raft_dep = within ? no_dep : dependency('raft', include_type: 'system', required: false)
if canonical_raft_dep.found() and not cpp.has_header('raft/fixture.h', dependencies: canonical_raft_dep)
  canonical_raft_dep = no_dep
endif
libmemcached_dep = within ? no_dep : dependency('libmemcached', include_type: 'system', required: false)
# Version 3 has other constructors. Its adapter replaces `operator new`, as sanitizers do.
opendht_dep = no_dep
if not within and get_option('b_sanitize') == 'none'
  opendht_dep = dependency('opendht', version: ['>=2.4', '<3'], include_type: 'system', required: false)
endif
yaml_dep = dependency('yaml-0.1', include_type: 'system')
nghttp2_dep = dependency('libnghttp2', include_type: 'system')
unistring_dep = cpp.find_library('unistring')  # it has no pkg-config file
archive_dep = dependency('libarchive', include_type: 'system')
lua_dep = dependency('lua5.1-c++', include_type: 'system')  # Debian's C++ build, which reports errors as exceptions
pcre2_dep = dependency('libpcre2-8', include_type: 'system')
pugixml_dep = dependency('pugixml', include_type: 'system')

# Unmodified binaries, and with them Maelstrom's tests and the labs, need Linux on x86-64.
has_programs = host_machine.system() == 'linux' and host_machine.cpu_family() == 'x86_64'
# What every library of the project is compiled with.
common_dep = declare_dependency(include_directories: root_include, compile_args: has_programs ? ['-DORRERY_PROGRAMS'] : [],
  dependencies: [archive_dep, cli11_dep, fmt_dep, json_dep, nettle_dep, nghttp2_dep, pcre2_dep, pugixml_dep, threads_dep,
    unistring_dep, xxhash_dep, xxhash_lib_dep, yaml_dep, zlib_dep])

python = find_program('python3')
# Where shipped scenarios are found by a program that does not stand beside them.
data_folder = within ? meson.project_source_root() : get_option('prefix') / get_option('datadir') / 'orrery'

subdir('algorithms')
subdir('sim')
subdir('tools')
if for_others
  subdir('tools/sdk')
endif
# Meson before 1.7 compiles every test for `meson install`, so a build that can be installed has tests only on request.
if within or not meson.get_external_property('tests', not for_others)
  subdir_done()
endif
if has_doctest
  subdir('tests')
else
  warning('doctest is not found: the tests are not built')
endif
