// The rules that every lock has, whoever checks it: the specification over state records, the built-in locks and the
// lock lab. Each of them identifies a holder in its own way, which is the template's parameter.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

#include "algorithms/process/types.hpp"

namespace orrery::spec {

/// A lease may end this much earlier than its length says, because programs read clocks in whole milliseconds.
inline constexpr Duration lease_slack = std::chrono::milliseconds(2);

/// The time for which one holder has a lock.
template <class Holder>
struct Tenure {
  Holder holder{};
  Duration until = Duration::max();  ///< in true time; max(): until it is released
  std::uint64_t event = 0;           ///< in which it began

  [[nodiscard]] bool is_running(Duration now) const { return now < until; }
  /// Mutual exclusion: whether `other` must not have the lock now. A holder does not exclude itself.
  [[nodiscard]] bool excludes(const Holder& other, Duration now) const { return other != holder && is_running(now); }
};

/// The highest fencing token that a service has granted, or that a resource has accepted (Kleppmann, 2016).
template <class Holder>
class Fence {
 public:
  [[nodiscard]] bool admits_new_grant(std::uint64_t token) const { return !token_ || token > *token_; }
  /// The same, but the holder of the highest token may be given it again.
  [[nodiscard]] bool admits_grant(std::uint64_t token, const Holder& to) const {
    return admits_new_grant(token) || (token == token_ && to == holder_);
  }
  /// A write needs a token that is at least as high.
  [[nodiscard]] bool admits_write(std::uint64_t token) const { return token >= this->token(); }
  /// Does nothing unless the token is higher than all before it.
  void raise(std::uint64_t token, const Holder& holder, std::uint64_t event) {
    if (!admits_new_grant(token)) return;
    token_ = token;
    holder_ = holder;
    event_ = event;
  }

  /// 0 before the first.
  [[nodiscard]] std::uint64_t token() const { return token_.value_or(0); }
  [[nodiscard]] const Holder& holder() const { return holder_; }
  [[nodiscard]] std::uint64_t event() const { return event_; }

 private:
  std::optional<std::uint64_t> token_;
  Holder holder_{};
  std::uint64_t event_ = 0;
};

}  // namespace orrery::spec
