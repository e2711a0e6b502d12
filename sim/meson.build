# The simulator knows of algorithms/process and of no other algorithm. Its folders are layers: each depends on those above
# it in this list, and tools/dev/layout_rules.py says on which.
subdir('history')
subdir('world')
subdir('language')
subdir('plan')
subdir('measure')
subdir('faults')
subdir('run')
subdir('search')
subdir('shrink')
subdir('explore')

# All but histories, scenarios and traces.
sim_dep = declare_dependency(dependencies: [sim_faults_dep, sim_language_dep, sim_measure_dep, sim_plan_dep, sim_run_dep, sim_search_dep, sim_shrink_dep, sim_world_dep])

subdir('scenario')
subdir('trace')
