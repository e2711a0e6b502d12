// Runs saved failures as regression tests, and saves the runs that still fail.
#pragma once

#include <filesystem>
#include <functional>
#include <vector>

#include "tools/engine/fuzz/recheck.hpp"

namespace orrery::tools {

struct RecheckRequest {
  std::vector<scenario::Scenario> saved;
  RecheckSettings settings;
  std::filesystem::path directory;                  ///< for the runs that still fail; it is created when needed
  std::function<void(const Recheck&)> on_result{};  ///< may be empty
};

/// One result for each saved failure, or fewer after an interrupt. Throws what recheck() throws.
[[nodiscard]] std::vector<Recheck> recheck_all(const RecheckRequest& request);

}  // namespace orrery::tools
