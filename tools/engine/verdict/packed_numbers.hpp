// Lists of numbers as short text, for journals and reports. Each number is a varint with six bits per letter, least
// significant part first; the first bit of each letter is the continuation flag.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "tools/engine/verdict/measurements.hpp"

namespace orrery::campaign {

void pack(std::string& text, std::uint64_t number);

class Unpacker {
 public:
  explicit Unpacker(std::string_view text) : rest_(text) {}

  /// Throws std::out_of_range if no valid number follows.
  std::uint64_t next();
  [[nodiscard]] bool at_end() const { return rest_.empty(); }

 private:
  std::string_view rest_;
};

/// The samples, and the states and pools of the limits, without any names.
[[nodiscard]] std::string packed(const tools::Measurements& measurements);
/// Throws std::out_of_range.
[[nodiscard]] tools::Measurements unpacked_measurements(std::string_view text);

}  // namespace orrery::campaign
