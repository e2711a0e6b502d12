# Orrery: one static library a folder. A folder's dependency (process_dep, raft_dep, sim_dep ...) carries what it may
# include and link; who may depend on whom is kept by tools/dev/layout_check.py. Sources are listed one a line, sorted.
project('orrery', 'cpp',
  version: '0.1.0',
  meson_version: '>=1.0.0',
  default_options: [
    'cpp_std=c++20',
    'warning_level=3',
    'buildtype=release',
    'optimization=g',
    'b_ndebug=false',
    'b_lundef=false',
    'unity=on',
    'unity_size=1000',
  ],
)

cpp = meson.get_compiler('cpp')
add_project_arguments(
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
endif
if cpp.get_id() == 'gcc'
  # One event runs through more code than the processor's first cache holds: without gaps between functions and loops it is
  # 3 % quicker.
  add_project_arguments('-fno-align-functions', '-fno-align-loops', '-fno-align-jumps', '-fno-align-labels',
    language: 'cpp')
  # A tenth of the compiling went into looking for memory that could be freed, of which there was little: KiB before it looks.
  add_project_arguments('--param=ggc-min-heapsize=524288', language: 'cpp')
  # g++ 12 warns wrongly, after inlining, about std::string's own copies (GCC bug 105651) and about counted references, where
  # it can't see that the count was not 0.
  # -O3 adds writes behind the end of fmt's buffers that can't happen.
  add_project_arguments('-Wno-restrict', '-Wno-use-after-free', '-Wno-stringop-overflow', language: 'cpp')
  if get_option('optimization') == '3'
    # Inlined that far, it takes the unused alternatives of a variant for uninitialised.
    add_project_arguments('-Wno-maybe-uninitialized', language: 'cpp')
  endif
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
    # The sanitizers' own branches make g++ 12 see uninitialised reads that are not there.
    add_project_arguments('-Wno-maybe-uninitialized', language: 'cpp')
  endif
endif

# The program is optimised where simulated runs spend their time: in the folders that override their options with `hot`. -Og
# takes half of the compiling of -O2, and no longer than -O0 under sanitizers. -Doptimization=N is for all folders.
hot = get_option('optimization') == 'g' and get_option('b_sanitize') == 'none' ? ['optimization=2'] : []
cool = []
# Each folder is compiled as if it were one file: most of compiling is reading headers and instantiating their templates.
# -Dunity=off compiles each file by itself. Within another project its options reign, so each folder says so itself.
if within
  joined = ['unity=on', 'unity_size=1000']
  hot = ['optimization=2'] + joined
  cool = ['optimization=g'] + joined
endif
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
# MD5 and SHA-1 (Nettle) and CRC-32 (zlib), as deployed rings use them.
nettle_dep = dependency('nettle', include_type: 'system')
zlib_dep = dependency('zlib', include_type: 'system')
threads_dep = dependency('threads')
cli11_dep = dependency('CLI11', include_type: 'system')
# A header and nothing else; Debian describes it to CMake only, which need not be there.
# The file is asked for first: that a compiler has not found a header Meson remembers for ever.
fs = import('fs')
has_doctest = fs.is_file('/usr/include/doctest/doctest.h') or cpp.has_header('doctest/doctest.h')
no_dep = dependency('', required: false)  # who installs Orrery does not install the peers of its benchmarks
# Canonical's C Raft with its own simulator: the peer of a benchmark, built only where it is found.
canonical_raft_dep = for_others ? no_dep : dependency('raft', include_type: 'system', required: false)
if canonical_raft_dep.found() and not cpp.has_header('raft/fixture.h', dependencies: canonical_raft_dep)
  canonical_raft_dep = dependency('', required: false)
endif
# Another: libmemcached, whose ketama is the one that is deployed.
libmemcached_dep = for_others ? no_dep : dependency('libmemcached', include_type: 'system', required: false)
# A distributed hash table. Version 3 has other constructors; as a guest it has a `new` of its own, as sanitizers have.
opendht_dep = for_others or get_option('b_sanitize') != 'none' ? no_dep : dependency('opendht', version: ['>=2.4', '<3'], include_type: 'system', required: false)

python = find_program('python3')
# Where shipped scenarios are found by a program that does not stand beside them.
data_folder = within ? meson.project_source_root() : get_option('prefix') / get_option('datadir') / 'orrery'

subdir('algorithms')
subdir('sim')
subdir('tools')
if for_others
  subdir('tools/library')
endif
if within
  subdir_done()
endif
if has_doctest
  subdir('tests')
else
  warning('doctest is not found: the tests are not built')
endif
