// Resolves a user in an image's own /etc/passwd and /etc/group, as the OCI image specification describes for `User`.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "tools/intercept/linux/containers/credentials.hpp"

namespace orrery::programs {

struct ImageUser {
  Credentials credentials;
  std::string home;
};

/// `user` is USER or USER:GROUP, each a name or a number; empty means root. `passwd` and `group` are the contents of
/// those files. Nothing if a name is not listed.
[[nodiscard]] std::optional<ImageUser> image_user(std::string_view user, std::string_view passwd,
                                                  std::string_view group);

}  // namespace orrery::programs
