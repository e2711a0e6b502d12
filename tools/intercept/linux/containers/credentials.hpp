// The user and group IDs of a thread in a container image. They exist only in the simulator: on the host every process
// keeps the IDs of the user who runs Orrery, so a run is the same with and without root. The rules are those of
// credentials(7).
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

namespace orrery::programs {

/// The four user IDs of a thread, or its four group IDs.
struct IdSet {
  /// As an argument: leave this ID as it is.
  static constexpr std::uint32_t unchanged = ~std::uint32_t{0};

  std::uint32_t real = 0;
  std::uint32_t effective = 0;
  std::uint32_t saved = 0;
  std::uint32_t file_system = 0;

  [[nodiscard]] static constexpr IdSet all(std::uint32_t id) { return {id, id, id, id}; }
  /// Whether an unprivileged thread may switch to this ID.
  [[nodiscard]] constexpr bool allows(std::uint32_t id) const {
    return id == unchanged || id == real || id == effective || id == saved;
  }
};

struct Credentials {
  IdSet user{};
  IdSet group{};
  std::vector<std::uint32_t> groups{};  ///< the supplementary ones, sorted
  bool keeps_capabilities = false;      ///< it has left root with PR_SET_KEEPCAPS, and not called execve() since

  [[nodiscard]] bool is_privileged() const { return user.effective == 0 || keeps_capabilities; }
  [[nodiscard]] bool is_in_group(std::uint32_t id) const {
    return id == group.file_system || std::ranges::binary_search(groups, id);
  }
};

}  // namespace orrery::programs
