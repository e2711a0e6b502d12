// The user and group IDs of a thread. They exist only in the simulator, so a run is the same whoever runs Orrery. The
// rules are those of credentials(7).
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

/// `nobody`, who has an account on every machine.
inline constexpr std::uint32_t default_user_id = 65'534;

struct Credentials {
  IdSet user{};
  IdSet group{};
  std::vector<std::uint32_t> groups{};  ///< the supplementary ones, sorted
  bool keeps_capabilities = false;      ///< it has left root with PR_SET_KEEPCAPS, and not called execve() since
  bool is_default = false;              ///< see default_credentials()

  [[nodiscard]] bool has_capabilities() const { return user.effective == 0 || keeps_capabilities; }
  [[nodiscard]] bool is_privileged() const {
    return has_capabilities() || (is_default && user.effective == default_user_id);
  }
  [[nodiscard]] bool is_in_group(std::uint32_t id) const {
    return id == group.file_system || std::ranges::binary_search(groups, id);
  }
};

[[nodiscard]] inline Credentials credentials_of(std::uint32_t user, std::uint32_t group) {
  return {IdSet::all(user), IdSet::all(group), {group}};
}

/// For a node that has neither an image nor a `user`. It is not root, since many servers refuse to run as root. But it
/// may change owners and switch users, as the scenarios of people who work as root do.
[[nodiscard]] inline Credentials default_credentials() {
  Credentials credentials = credentials_of(default_user_id, default_user_id);
  credentials.is_default = true;
  return credentials;
}

}  // namespace orrery::programs
