// The options of a simulated socket. Each that Linux has reads back as it was set; those that matter in the simulation
// are looked up by the sockets.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "algorithms/process/types.hpp"

namespace orrery::programs {

class SocketOptions {
 public:
  SocketOptions(int family, int type) : family_(family), type_(type) {}

  /// Returns 0 or an errno.
  [[nodiscard]] int set(int level, int name, std::string_view value);
  /// Nothing if the socket has no such option.
  [[nodiscard]] std::optional<std::string> get(int level, int name) const;

  [[nodiscard]] bool was_set(int level, int name) const { return values_.contains({level, name}); }
  /// Of a flag that is off by default. Much faster than number(), which may have to look up the default.
  [[nodiscard]] bool was_enabled(int level, int name) const;
  /// The option's first int; 0 if the socket has no such option.
  [[nodiscard]] int number(int level, int name) const;
  /// Of SO_RCVTIMEO or SO_SNDTIMEO; Duration::max() if there is none.
  [[nodiscard]] Duration timeout(int name) const;
  /// Whether SO_LINGER is on with a time of 0, so that close() resets the connection.
  [[nodiscard]] bool aborts_on_close() const;

 private:
  [[nodiscard]] bool has_level(int level) const;

  int family_;
  int type_;
  std::map<std::pair<int, int>, std::string> values_;
};

}  // namespace orrery::programs
