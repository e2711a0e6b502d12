# What is to happen in a run: a scenario, read and bound to its system.
sim_plan_sources = files(
  'bind_names.cpp',
)
