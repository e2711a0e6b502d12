// Commands and files get the same placeholders.
#include "tools/intercept/nodes/placeholders.hpp"

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/intercept/net/addresses.hpp"

namespace orrery::programs {
namespace {

/// Programs inherit PATH, but nothing else of Orrery's environment.
const std::vector<std::string>& environment() {
  static const char* const path = std::getenv("PATH");
  static const std::vector<std::string> words{fmt::format("PATH={}", path == nullptr ? "/usr/bin:/bin" : path),
                                              "LANG=C.UTF-8",
                                              "TZ=UTC",
                                              "PYTHONHASHSEED=0",
                                              "PYTHONDONTWRITEBYTECODE=1",
                                              "PYTHONUNBUFFERED=1",
                                              "OPENSSL_ia32cap=~0x4000000000000000:~0x40000",  // no RDRAND, RDSEED
                                              "GODEBUG=asyncpreemptoff=1"};  // no signals between threads
  return words;
}

}  // namespace

std::string filled_in(std::string text, const Config& config, NodeId self) {
  text = sim::replaced(std::move(text), "{node}", config.names[self.value]);
  text = sim::replaced(std::move(text), "{ip}", address_of(self));
  text = sim::replaced(std::move(text), "{cwd}", std::filesystem::current_path().string());
  for (std::uint32_t i = 0; i < config.names.size(); ++i)
    text = sim::replaced(std::move(text), fmt::format("{{ip:{}}}", config.names[i]), address_of({i}));
  return text;
}

Command command_of(const Config& config, NodeId self, std::string line, const Places& places) {
  const auto user = config.users.find(self);
  return {std::move(line),
          places,
          environment(),
          config.talks,
          config.limits,
          user == config.users.end() ? std::nullopt : std::optional(user->second),
          config.names[self.value],
          address_of(self)};
}

void create_initial_files(const Config& config, NodeId self, const std::string& home) {
  for (const auto& [file, text] : config.own.at(self).files) {
    const std::filesystem::path path = std::filesystem::path(home) / file;
    std::error_code failed;
    if (std::filesystem::exists(path, failed)) continue;  // the node may have modified it
    std::filesystem::create_directories(path.parent_path(), failed);
    std::ofstream(path) << filled_in(text, config, self);
  }
}

}  // namespace orrery::programs
