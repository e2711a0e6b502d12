# The fault injector: a plan's faults, scripts, steps and questions, and the conditions that they wait for.
sim_faults_sources = files(
  'budget.cpp',
  'evaluate.cpp',
  'explain.cpp',
  'fault_effects.cpp',
  'fault_notes.cpp',
  'fault_targets.cpp',
  'fault_traps.cpp',
  'fault_watch.cpp',
  'faults.cpp',
  'message_faults.cpp',
  'phase_follower.cpp',
  'plan_director.cpp',
  'scripts.cpp',
  'watched_questions.cpp',
  'watchlist.cpp',
  'written_claims.cpp',
)
