// Reads both directions of one TCP connection. The protocol is recognized by the first bytes, whatever the port. What
// no decoder accepts is shown as text, or by its size.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "tools/render/traffic/decoder.hpp"

namespace orrery::traffic {

class StreamReader {
 public:
  /// Takes the next bytes from `side`, and describes all messages that they complete as one: a pipeline becomes
  /// `MULTI; INCR n; EXEC`. The text is empty if there is nothing to show yet. The size is the number of bytes
  /// consumed. After the last bytes of a direction, pass `is_last`, so that an unfinished message is shown too.
  [[nodiscard]] Decoded read(Side side, std::string_view bytes, bool is_last);

 private:
  struct Direction {
    std::string pending;
    bool is_undecodable = false;
    std::uint64_t request = 0;  // of the last message
  };

  [[nodiscard]] Decoded next(Side side, std::string_view bytes, bool is_last);

  bool has_begun_ = false;
  std::unique_ptr<Decoder> decoder_;  // null if the protocol is unknown
  std::array<Direction, 2> directions_;
};

}  // namespace orrery::traffic
