// The configurations in which a system promises to work. The scenario generator draws from them, and from the ranges
// of the system's options (options.hpp). Conditions are written as in needs.hpp.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/process/types.hpp"

namespace orrery {

/// One end of a sensible range: a constant, or a percentage of another quantity.
struct RangeEnd {
  // NOLINTBEGIN(google-explicit-constructor): a constant is written as itself
  RangeEnd(std::int64_t count) : amount(count) {}
  RangeEnd(Ratio ratio) : amount(ratio.parts_per_billion) {}
  template <class Rep, class Period>
  RangeEnd(std::chrono::duration<Rep, Period> time) : amount(Duration(time).count()) {}
  // NOLINTEND(google-explicit-constructor)
  RangeEnd(std::int64_t percent, std::string quantity) : amount(percent), of(std::move(quantity)) {}

  std::int64_t amount;
  /// An option, `round_trip` (deadline.hpp), or the number of `nodes`, of `clients` or of an added group. If that has
  /// several values, a lower end takes the highest and an upper end the lowest. An option that is 0 or has no effect
  /// sets no limit.
  std::string of;
};
[[nodiscard]] inline RangeEnd percent_of(std::int64_t percent, std::string of) { return {percent, std::move(of)}; }
[[nodiscard]] inline RangeEnd multiple_of(std::int64_t factor, std::string of) { return {100 * factor, std::move(of)}; }
[[nodiscard]] constexpr Ratio per_mille(std::int64_t thousandths) { return {thousandths * 1'000'000}; }

struct ConfigurationSpace {
  struct Group {
    std::string name;  ///< `nodes`, or one of System::added
    std::uint32_t min = 1;
    std::uint32_t max = 1;
    std::string needs{};       ///< a condition on earlier groups; where it is false, the group is empty
    bool is_optional = false;  ///< it is empty in half of the runs
  };
  struct Load {
    std::string kind;     ///< of workload
    std::string needs{};  ///< a condition on groups and earlier workloads
    bool is_optional = false;
    std::uint32_t clients_max = 4;
    std::uint32_t operations_max = 300;    ///< of all its clients, while faults are injected
    std::vector<RangeEnd> interval_min{};  ///< between two operations of any clients; less would be overload
  };
  struct Target {
    std::string nodes;  ///< a selector, such as a role
    std::string needs{};
  };
  /// Something that a configuration does not promise.
  struct Limitation {
    std::string when;  ///< a condition; empty: always
    /// The faults that it does not tolerate, separated by spaces: `pause`, or `crash:servers` for one target.
    /// `clock_drift` and `clock_jump` include the drift and the offset in "clock". `majority` stands for faults of more
    /// than a minority of the servers at once.
    std::string faults;
    std::string properties;  ///< the properties that it does not have, separated by spaces
    std::string why;
  };

  std::vector<Group> groups{};       ///< the others have their default size
  std::vector<Load> loads{};         ///< empty: the system's first kind of workload, if it has one
  std::vector<Target> roles{};       ///< faults also aim at these, besides every kind of node
  std::vector<Target> expendable{};  ///< one node of one of these may crash permanently
  std::vector<Limitation> limitations{};
  Duration latency_max = std::chrono::milliseconds(5);  ///< of a message, and of a sync
  Ratio loss_max = per_mille(20);
  /// A fault that every run has, such as `crash:servers`, because the properties check nothing without it.
  std::string required_fault{};
};

}  // namespace orrery
