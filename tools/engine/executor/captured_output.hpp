// What a child process prints, in an anonymous file that both the child and its parent can read. Unlike a pipe, it
// never blocks the child, and the child can look at its own output to put it into a trace.
#pragma once

#include <cstdint>
#include <string>

#include "tools/base/input/files.hpp"

namespace orrery::tools {

class CapturedOutput {
 public:
  /// How much of the end a death record keeps.
  static constexpr std::uint64_t tail_bytes = 16'384;

  /// Throws std::system_error.
  CapturedOutput();

  [[nodiscard]] int descriptor() const { return file_.number(); }
  /// The number of bytes printed so far. Offsets count from the first of them.
  [[nodiscard]] std::uint64_t size() const;
  [[nodiscard]] std::string between(std::uint64_t begin, std::uint64_t end) const;
  /// At most the last `tail_bytes` of what follows `begin`.
  [[nodiscard]] std::string tail_after(std::uint64_t begin) const;
  /// Frees the memory of what precedes `offset`, except for the tail.
  void discard_before(std::uint64_t offset);

 private:
  Descriptor file_;
  std::uint64_t discarded_ = 0;
};

}  // namespace orrery::tools
