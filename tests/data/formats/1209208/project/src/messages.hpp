// The my_lock service's words: a client says something, a server writes it down and says how many things it has heard.
#pragma once

#include <cstdint>
#include <string>
#include <variant>

#include "algorithms/process/message.hpp"

namespace my_lock {

using namespace orrery;

/// A client's request, also the record that a server keeps of it.
struct Say {
  std::string text;
  ORRERY_DESCRIBE(Say, text);
};

/// The server's promise: what was said is written down, as number `count`.
struct Heard {
  std::uint64_t count = 0;
  ORRERY_DESCRIBE(Heard, count);
};

using Wire = std::variant<Say, Heard>;

}  // namespace my_lock
