// The commands that the images of well-known servers run, so that these servers can be started without their images.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "tools/intercept/compose/service.hpp"

namespace orrery::tools {

struct Image {
  std::string_view name;     ///< `valkey` of `docker.io/valkey/valkey:8`
  std::string_view command;  ///< the default command; it also receives bare options
  std::string_view options;  ///< that the image has set and the program by itself has not, behind the first of them
  bool is_interpreter = false;
  std::string_view bitnami_prefix{};  ///< of the variables that only the scripts in Bitnami's image read
  std::uint16_t port = 0;             ///< unless the built-in clients know it
};

/// `valkey` of `docker.io/valkey/valkey:8`.
[[nodiscard]] std::string_view short_image_name(std::string_view reference);

/// Returns null if the image is not a known one.
[[nodiscard]] const Image* known_image(std::string_view name);

/// The command of a service, with the program's name on this machine; empty if only its image has the command.
[[nodiscard]] std::vector<std::string> words_of(const Service& service);

/// Why the service needs the scripts in its image, which translate variables for the server. Empty if it does not.
[[nodiscard]] std::string need_for_entry_point(const Service& service);

/// How long a program may need before it responds; some elect a leader first.
[[nodiscard]] std::uint32_t seconds_to_answer(const std::vector<std::string>& call);

}  // namespace orrery::tools
