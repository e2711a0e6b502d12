// Lock records as the facts of four kinds of interval: a wait, a belief, a grant, and the last write to the resource.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>

#include "tools/render/events/reported_state.hpp"

namespace orrery::diagrams {

class ReportedLocks {
 public:
  /// The type of the fact that begins a belief.
  static constexpr std::string_view held_fact = "LockHeld";

  /// REQUIRES: `trace` outlives this object.
  explicit ReportedLocks(TraceFile& trace) : trace_(trace) {}

  /// Throws an exception if the record is malformed.
  void add(const TraceRecord& origin, const nlohmann::ordered_json& record);
  /// Ends the beliefs and grants whose leases have run out by this time. O(beliefs and grants that are open).
  void advance_to(TraceTime time);
  void crash(std::size_t node);

 private:
  /// A belief or a grant.
  struct Holder {
    bool is_grant = false;
    std::string lock, client;
    std::size_t reporter = 0;

    auto operator<=>(const Holder&) const = default;  // NOLINT(modernize-use-nullptr)
  };
  struct Terms {
    std::string token{};  // empty: none
    std::optional<TraceTime> lease{};
    TraceTime expiry = kNever;
  };

  void begin_hold(const TraceRecord& origin, const Holder& holder, const Terms& terms);
  void end_hold(const TraceRecord& origin, const Holder& holder, bool has_expired);
  void add_write(const TraceRecord& origin, const Holder& writer, const Terms& terms);
  void add_fact(const TraceRecord& origin, const Holder& holder, const Terms& terms, FactObserved fact);

  TraceFile& trace_;
  std::map<Holder, Terms> holders_;
  std::map<std::string, std::string> last_writes_;  // their labels, by lock
};

}  // namespace orrery::diagrams
