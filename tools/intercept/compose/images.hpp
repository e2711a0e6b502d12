// The commands that the images of well-known servers run, so that these servers can be started without their images.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "tools/intercept/compose/compose.hpp"

namespace orrery::tools {

struct Image {
  std::string_view name;     ///< `valkey` of `docker.io/valkey/valkey:8`
  std::string_view command;  ///< the default command; it also receives bare options
  std::string_view options;  ///< that the image has set and the program by itself has not, behind the first of them
  bool is_interpreter = false;
  std::string_view bitnami_prefix{};  ///< of the variables that only the scripts in Bitnami's image read
};

/// Returns null if the image is not a known one.
[[nodiscard]] const Image* known_image(std::string_view name);

/// The command of a service, with the program's name on this machine; empty if only its image has the command.
[[nodiscard]] std::vector<std::string> words_of(const Service& service);

/// The variables with which the service configures a script in its image, which the server itself does not read.
[[nodiscard]] std::vector<std::string> variables_for_entry_point(const Service& service);

/// How long a program may need before it responds; some elect a leader first.
[[nodiscard]] std::uint32_t seconds_to_answer(const std::vector<std::string>& call);

}  // namespace orrery::tools
