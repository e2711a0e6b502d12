# The fault injector: when a fault fires, whom it hits, what it does and how it ends.
sim_faults_sources = files(
  'active_faults.cpp',
  'budget.cpp',
  'fault_effects.cpp',
  'fault_impacts.cpp',
  'fault_notes.cpp',
  'fault_targets.cpp',
  'fault_triggers.cpp',
  'faults.cpp',
  'message_faults.cpp',
  'syscall_traps.cpp',
)
