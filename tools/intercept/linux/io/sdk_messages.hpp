// Splits what programs write to the output file of Antithesis' SDKs into JSON objects. An object may span lines and
// writes, and several may share one, so its end is found by matching brackets.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace orrery::programs {

class SdkMessages {
 public:
  /// A process ID and a descriptor.
  using Writer = std::pair<int, int>;

  /// Whatever comes after `size_max` bytes is dropped.
  explicit SdkMessages(std::size_t size_max) : capacity_(size_max) {}

  /// Text outside of objects is dropped, and so is an object that breaks off where another begins.
  void add(Writer writer, std::string_view bytes);
  /// Drops the writer's unfinished object.
  void end(Writer writer) { unfinished_.erase(writer); }
  /// In the order in which they were completed. Their brackets match, but they need not be valid JSON.
  [[nodiscard]] std::vector<std::string> take() { return std::exchange(complete_, {}); }
  [[nodiscard]] std::size_t capacity() const { return capacity_; }

 private:
  struct Unfinished {
    std::string text;
    std::string brackets;  ///< those that are open
    char last = 0;         ///< outside of strings, and other than white space
    bool is_in_string = false;
    bool is_escaped = false;
  };

  void add_byte(Unfinished& object, char byte);

  std::size_t capacity_;
  std::map<Writer, Unfinished> unfinished_;
  std::vector<std::string> complete_;
};

}  // namespace orrery::programs
