# Benchmarks: what `orrery bench` measures. Canonical's C Raft and libmemcached are peers where they are installed.
bench_arguments = canonical_raft_dep.found() ? ['-DORRERY_HAS_CANONICAL_RAFT'] : []
bench_arguments += libmemcached_dep.found() ? ['-DORRERY_HAS_LIBMEMCACHED'] : []
bench_sources = files(
  'bench.cpp',
  'bench_balancing.cpp',
  'bench_canonical.cpp',
  'bench_check.cpp',
  'bench_draw.cpp',
  'bench_explore.cpp',
  'bench_hashing.cpp',
  'bench_ketama.cpp',
  'bench_load.cpp',
  'bench_locks.cpp',
  'bench_loop.cpp',
  'bench_membership.cpp',
  'bench_programs.cpp',
  'bench_raft.cpp',
  'bench_seeds.cpp',
  'bench_serve.cpp',
  'bench_transactions.cpp',
  'plain_search.cpp',
  'raft_world.cpp',
)
bench_lib = static_library('orrery_bench', bench_sources, include_directories: root_include,
  cpp_args: bench_arguments, override_options: hot,
  dependencies: [catalog_dep, diagrams_dep, fmt_dep, hashing_dep, histories_dep, host_dep, json_dep, programs_dep, scenario_dep,
    sim_dep, sim_explore_dep, trace_dep, canonical_raft_dep, libmemcached_dep])
bench_dep = declare_dependency(include_directories: root_include, link_with: bench_lib,
  dependencies: [catalog_dep, host_dep, sim_dep, sim_explore_dep, canonical_raft_dep, libmemcached_dep])
