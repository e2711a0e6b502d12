# Campaigns: many seeds of a scenario, in processes of their own.
campaign_sources = files(
  'campaign.cpp',
  'claim_needs.cpp',
  'deeds.cpp',
  'earlier.cpp',
  'folder_lock.cpp',
  'journal.cpp',
  'junit.cpp',
  'likeness.cpp',
  'packed_record.cpp',
  'program_digest.cpp',
  'record.cpp',
  'report.cpp',
  'report_json.cpp',
  'run_seed.cpp',
  'same_cause.cpp',
  'seeds.cpp',
  'trail.cpp',
)
campaign_lib = static_library('orrery_campaign', campaign_sources, include_directories: root_include, override_options: cool,
  dependencies: ground_dep)
campaign_dep = declare_dependency(include_directories: root_include, link_with: campaign_lib,
  dependencies: ground_dep)
