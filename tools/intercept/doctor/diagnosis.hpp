// Finds out whether this machine or container can run unmodified binaries and images, and what to change if not.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace orrery::programs::doctor {

enum class Verdict : std::uint8_t {
  ok,
  note,        ///< everything can run, with the restriction that `detail` names
  no_images,   ///< binaries of the host can run, but images cannot
  no_binaries  ///< neither can run
};

struct Check {
  std::string name;  ///< stable, for scripts
  Verdict verdict = Verdict::ok;
  std::string detail{};
  std::vector<std::string> fixes{};  ///< each is a command or a change; not all of them need apply
};

/// Runs all checks. It creates the image cache, and contacts no registry. A check is left out if one that it depends on
/// has failed.
[[nodiscard]] std::vector<Check> diagnose();

}  // namespace orrery::programs::doctor
