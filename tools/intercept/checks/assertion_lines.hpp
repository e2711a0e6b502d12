// Reads assertions: Orrery's own line of JSON, and the messages of Antithesis' SDKs.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "tools/intercept/nodes/facts.hpp"

namespace orrery::programs {

/// The assertion in a line of output, which may begin with a logger's prefix. A line that is meant as one but has a
/// mistake gives the kind `malformed`, so that it cannot pass unnoticed.
[[nodiscard]] std::optional<Asserted> assertion_in(std::string_view line);

struct SdkMessage {
  enum class Kind : std::uint8_t { ignored, assertion, setup_complete, event };
  Kind kind{};
  Asserted assertion{};
};
[[nodiscard]] SdkMessage read_sdk_message(std::string_view text);

}  // namespace orrery::programs
