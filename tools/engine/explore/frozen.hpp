// Code shared by `orrery explore` and the web page: freezing a scenario at a point in time, and the bounds of a search
// from there.
#pragma once

#include <cstddef>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "sim/explore/budget.hpp"
#include "sim/plan/plan.hpp"

namespace orrery::tools {

/// The run does not reach the requested point. what() gives the reason.
class NoSuchMoment : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// The plain file of `plan` with its first `steps` steps, followed by a freeze (at the given time, if time passes on
/// its own). Of its expectations only the expected violation is kept, since properties violated before that one are not
/// checked.
[[nodiscard]] nlohmann::ordered_json frozen_at(nlohmann::ordered_json file, const sim::Plan& plan, std::size_t steps,
                                               std::optional<Duration> at);
/// Makes the file expect the violation that `plan` expects or was saved for, and nothing else.
void keep_expected_harm(const sim::Plan& plan, nlohmann::ordered_json& file);

/// The world of the plan's seed, before its first event. Throws NoSuchMoment if it can't be copied.
[[nodiscard]] sim::World forkable_world(const sim::Plan& plan);
/// Removes the fault injector from a frozen world, unless a property that the search can violate needs it.
void dismiss_idle_director(const sim::Plan& plan, sim::World& world);
/// The world after `steps` steps, the last of which is a freeze, and after dismiss_idle_director(). Throws
/// NoSuchMoment.
[[nodiscard]] sim::World frozen_world(const sim::Plan& plan, std::size_t steps);

/// `given`: a scenario's `explore` object. Its `ops` have already been parsed into `asks`.
[[nodiscard]] explore::Budget budget_of(const nlohmann::ordered_json& given, const sim::World& world,
                                        std::vector<explore::Ask> asks);
/// Describes the bounds except for the operations: `3 servers, 1 more term, 0 timers, 1 crash`.
[[nodiscard]] std::string size_text(const sim::World& world, const explore::Budget& budget);

}  // namespace orrery::tools
