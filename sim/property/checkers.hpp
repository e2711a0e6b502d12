// The properties of a test, as checkers that a world can run and fork.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/node/topology.hpp"
#include "algorithms/process/claim.hpp"
#include "sim/property/clause.hpp"

namespace orrery::detail {

struct Property {
  std::string id;     ///< in scenarios and reports: `lock.one_holder`
  std::string title;  ///< as the user wrote it
  ClaimKind kind{};
  Duration within{};  ///< the deadline of a liveness property
  std::vector<Clause> clauses{};
  std::string model{};  ///< if not empty, the property is linearizability against this model
  /// For each lambda, or for the model, a flag that is set when any world calls it. No run reads it. May be empty.
  std::vector<std::shared_ptr<bool>> was_called{};
  /// Likewise, when its linearizability checker gives up. If this is null, giving up fails the run.
  std::shared_ptr<bool> was_abandoned{};

  [[nodiscard]] ClaimInfo info() const { return {id, kind, title, within}; }
};

/// Runs a function in a child process. Returns its result, or false if it crashes, throws or does not return.
using RunIsolated = bool (*)(const std::function<bool()>& function);

// The arguments of these two must outlive the checker and its copies.
[[nodiscard]] std::unique_ptr<Judge> make_lambda_checker(const Property& property, const Topology& topology,
                                                         RunIsolated run_isolated);
[[nodiscard]] std::unique_ptr<Judge> make_linearizability_checker(const Property& property);

/// How often each lambda of the property has been called in this world.
[[nodiscard]] std::vector<std::uint64_t> calls_of(const Property& property, const WorldView& world);

/// Whether a linearizability checker of this world has given up.
[[nodiscard]] bool has_abandoned_check(const WorldView& world);
inline constexpr std::string_view abandoned_reason =
    "too many operations on one key are concurrent or have an unknown outcome to check linearizability";
inline constexpr std::string_view abandoned_remedy = "use more keys, unique values or fewer operations";

/// Whether the node has started and has not crashed since. A paused node is alive.
[[nodiscard]] bool is_alive(const WorldView& world, NodeId node);
/// A line for each node with a state and, if `with_tasks`, for each task. Each line begins with a newline.
[[nodiscard]] std::string nodes_text(const WorldView& world, const Topology& topology, bool with_tasks);

}  // namespace orrery::detail
