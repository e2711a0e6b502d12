# The plan of a run: a scenario that has been parsed and bound to its system.
sim_plan_sources = files(
  'bind_names.cpp',
  'fault_kinds.cpp',
)
