# The smallest complete system: a newcomer copies it.
echo_sources = files(
  'claims.cpp',
  'echo.cpp',
  'system.cpp',
)
echo_files = files('claims.hpp', 'echo.hpp', 'messages.hpp') + echo_sources
