// Orrery does not fetch them itself, so that a run never downloads packages unasked.
#include "tools/base/input/fetched_servers.hpp"

#include <cstdlib>
#include <filesystem>

#include <fmt/format.h>
#include <pwd.h>
#include <unistd.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/input/shipped.hpp"

namespace orrery::tools {

std::string cache_directory() {
  const auto variable = [](const char* name) {
    const char* const value = std::getenv(name);
    return std::string(value == nullptr ? "" : value);
  };
  if (std::string given = variable(cache_variable); !given.empty()) return given;
  if (const std::string caches = variable("XDG_CACHE_HOME"); caches.starts_with('/')) return caches + "/orrery";
  std::string home = variable("HOME");
  if (const passwd* const user = home.empty() ? getpwuid(geteuid()) : nullptr) home = user->pw_dir;
  if (home.empty()) throw BadInput(fmt::format("HOME is not set; set {} to a directory for images", cache_variable));
  return home + "/.cache/orrery";
}

std::optional<std::string> fetched_server(const std::string& source) {
  std::error_code failed;
  if (!source.contains('=') ||
      source.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789=._") != std::string::npos ||
      std::filesystem::exists(source, failed))
    return std::nullopt;
  return (std::filesystem::absolute(cache_directory()) / "servers" / source).string();
}

std::string missing_server(const std::string& source) {
  const std::optional<std::string> path = fetched_server(source);
  if (std::error_code failed; !path || std::filesystem::exists(*path, failed)) return "";
  return fmt::format("this server is not installed; fetch it with: {} {}",
                     located("scenarios/programs/fetch.py").string(), source);
}

}  // namespace orrery::tools
