// Orrery does not fetch them itself, so that a run never downloads packages unasked.
#include "tools/intercept/images/fetched_servers.hpp"

#include <filesystem>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/input/shipped.hpp"
#include "tools/intercept/images/cache.hpp"

namespace orrery::programs::image_store {

std::optional<std::string> fetched_server(const std::string& source) {
  constexpr std::string_view letters = "abcdefghijklmnopqrstuvwxyz0123456789=._";
  std::error_code failed;
  if (source.find('=') == std::string::npos || source.find_first_not_of(letters) != std::string::npos ||
      std::filesystem::exists(source, failed))
    return std::nullopt;
  const std::string path = fmt::format("{}/servers/{}", cache_directory(), source);
  if (!std::filesystem::exists(path, failed))
    throw tools::BadInput(fmt::format("this server is not installed; fetch it with: {} {}",
                                      tools::located("scenarios/programs/fetch.py").string(), source));
  return std::filesystem::absolute(path).string();
}

}  // namespace orrery::programs::image_store
