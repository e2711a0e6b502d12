# Histories of operations and the checkers that judge them.
# What checks a history while a run goes on.
history_sources = files(
  'demands.cpp',
  'fenced_mutex.cpp',
  'frontier.cpp',
  'history.cpp',
  'models.cpp',
  'monitor.cpp',
  'search.cpp',
  'values.cpp',
  'witness.cpp',
)
# What checks and explains a recorded history.
recorded_history_sources = files(
  'beginning.cpp',
  'check.cpp',
  'decide_counter.cpp',
  'decide_fenced_mutex.cpp',
  'decide_growing_set.cpp',
  'decide_list.cpp',
  'decide_mutex.cpp',
  'decide_nowhere.cpp',
  'decide_queue.cpp',
  'decide_register.cpp',
  'etcd_check.cpp',
  'etcd_explain.cpp',
  'etcd_record.cpp',
  'etcd_search.cpp',
  'etcd_sightings.cpp',
  'etcd_store.cpp',
  'etcd_survey.cpp',
  'explain.cpp',
  'explain_long.cpp',
  'nowhere.cpp',
  'sequential.cpp',
  'sessions.cpp',
  'structure.cpp',
)
