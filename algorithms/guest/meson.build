# Third-party libraries under simulation. Each is built only if its package is found.
guest_sources = files(
  'caches.cpp',
  'caches_claims.cpp',
  'caches_system.cpp',
  'dht_claims.cpp',
  'dht_system.cpp',
  'memory.cpp',
  'system.cpp',
)
# `orrery why` has these.
guest_words_sources = files(
  'library_words.cpp',
)
# The core has these.
guest_packages_sources = files(
  'packages.cpp',
)
guest_args = []
adapter_sources = []
if canonical_raft_dep.found()
  adapter_sources += files(
    'canonical_operators.cpp',
    'canonical_server.cpp',
    'canonical_words.cpp',
  )
  guest_args += '-DORRERY_CANONICAL_RAFT="@0@"'.format(canonical_raft_dep.version())
endif
if libmemcached_dep.found()
  adapter_sources += files(
    'memcached_homes.cpp',
  )
  guest_args += '-DORRERY_LIBMEMCACHED="@0@"'.format(libmemcached_dep.version())
endif
if opendht_dep.found()
  adapter_sources += files(
    'opendht_peer.cpp',
    'shared_library.cpp',
    'turn.cpp',
  )
  guest_args += '-DORRERY_OPENDHT="@0@"'.format(opendht_dep.version())
  # msgpack, which its headers include, gives `new` memory from malloc().
  guest_args += meson.get_compiler('cpp').get_supported_arguments('-Wno-mismatched-new-delete')
endif
# Without any of them: what is installed must not depend on their packages.
plain_guest_lib = static_library('orrery_plain_guest', guest_sources, build_by_default: false, override_options: warm,
  dependencies: common_dep)
no_packages_lib = static_library('orrery_no_packages', guest_packages_sources, build_by_default: false, dependencies: common_dep)
guest_lib = plain_guest_lib
packages_lib = no_packages_lib
if guest_args != []
  guest_lib = static_library('orrery_guest', guest_sources, adapter_sources, override_options: warm, cpp_args: guest_args,
    dependencies: [canonical_raft_dep, common_dep, libmemcached_dep, opendht_dep])
  packages_lib = static_library('orrery_packages', guest_packages_sources, cpp_args: guest_args, dependencies: common_dep)
endif
