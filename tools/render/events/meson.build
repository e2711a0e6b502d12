# What happened in a run: its model, the graph of causes, and the key events.
events_sources = files(
  'cited_events.cpp',
  'difference.cpp',
  'event_graph.cpp',
  'event_pattern.cpp',
  'fact_events.cpp',
  'fault_events.cpp',
  'fault_wording.cpp',
  'identifier_words.cpp',
  'key_events.cpp',
  'log_events.cpp',
  'log_losses.cpp',
  'old_traces.cpp',
  'operation_events.cpp',
  'reported_locks.cpp',
  'reported_logs.cpp',
  'reported_rings.cpp',
  'reported_state.cpp',
  'role_events.cpp',
  'run_model.cpp',
  'show.cpp',
  'state_records.cpp',
  'text.cpp',
  'wording.cpp',
)
# Only diagrams use these.
drawn_events_sources = files(
  'causality.cpp',
  'causes.cpp',
  'explanations.cpp',
  'handovers.cpp',
  'intervals.cpp',
)
