# Benchmarks: what `orrery bench` measures. Canonical's C Raft and libmemcached are peers where they are installed.
bench_sources = files(
  'bench.cpp',
  'bench_balancing.cpp',
  'bench_check.cpp',
  'bench_draw.cpp',
  'bench_explore.cpp',
  'bench_hashing.cpp',
  'bench_load.cpp',
  'bench_locks.cpp',
  'bench_loop.cpp',
  'bench_membership.cpp',
  'bench_programs.cpp',
  'bench_raft.cpp',
  'bench_seeds.cpp',
  'bench_serve.cpp',
  'bench_transactions.cpp',
  'earlier_report.cpp',
  'plain_search.cpp',
  'raft_world.cpp',
)

peers_sources = files(
  'bench_canonical.cpp',
  'bench_ketama.cpp',
)
peers_args = canonical_raft_dep.found() ? ['-DORRERY_HAS_CANONICAL_RAFT'] : []
peers_args += libmemcached_dep.found() ? ['-DORRERY_HAS_LIBMEMCACHED'] : []
# What is installed must not depend on the packages of the peers.
no_peers_lib = static_library('orrery_no_peers', peers_sources, build_by_default: false, dependencies: common_dep)
peers_lib = no_peers_lib
if peers_args != []
  peers_lib = static_library('orrery_peers', peers_sources, build_by_default: false, override_options: hot,
    cpp_args: peers_args, dependencies: [canonical_raft_dep, common_dep, libmemcached_dep])
endif
