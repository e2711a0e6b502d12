# What an algorithm may ask of its host; everybody depends on it.
process_sources = files(
  'check_system.cpp',
  'deadline.cpp',
  'digest.cpp',
  'lasting_drop.cpp',
  'math.cpp',
  'message.cpp',
  'message_budget.cpp',
  'needs.cpp',
  'options.cpp',
  'process.cpp',
  'quantiles.cpp',
  'recovery.cpp',
  'showing.cpp',
  'sorting.cpp',
  'spread.cpp',
  'visit.cpp',
)
# Where the library has it, it finds out how wide the processor is: digests are the same, and sooner there.
xxhash_dispatches = cpp.links('''
    #include <xxh_x86dispatch.h>
    int main() { return static_cast<int>(XXH3_128bits("", 0).low64); }
  ''', dependencies: xxhash_lib_dep, name: 'libxxhash with dispatch')
