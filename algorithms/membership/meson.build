# Who is there: failure detectors and membership.
membership_sources = []
subdir('protocol')
subdir('mutants')
subdir('reference')
subdir('invariants')
subdir('scenario')
