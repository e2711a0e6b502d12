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
subdir('scenario')
subdir('trace')
