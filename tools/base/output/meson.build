# The one owner of the files and directories that commands write. See README.md.
output_sources = files(
  'destination.cpp',
  'directories.cpp',
  'output_directory.cpp',
  'output_file.cpp',
  'output_kind.cpp',
  'temporary_file.cpp',
)
