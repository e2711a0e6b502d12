# The simulation state as one value: nodes, messages in flight, disks, clocks, and the events that change them.
sim_world_sources = files(
  'checkers.cpp',
  'choice_sources.cpp',
  'clients.cpp',
  'disk.cpp',
  'event_text.cpp',
  'history_checker.cpp',
  'key_queue.cpp',
  'network.cpp',
  'node.cpp',
  'node_picker.cpp',
  'node_table.cpp',
  'random_choices.cpp',
  'timers.cpp',
  'transport.cpp',
  'world.cpp',
)
# Only nodes outside the simulator use these.
real_world_sources = files(
  'real_event.cpp',
  'twins.cpp',
)
