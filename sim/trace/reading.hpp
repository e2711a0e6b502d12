// What a value says in the words of its own system: the role that a face is in and its rank there, a message in a few
// words, what became of a claim. Whoever tells of a run asks here, so that all tell the same.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "algorithms/process/face.hpp"
#include "algorithms/process/message.hpp"
#include "algorithms/process/system.hpp"
#include "sim/run/run.hpp"
#include "sim/trace/record.hpp"

namespace orrery::trace {

/// The first of the system's roles that a node with this face is in; null: in none.
[[nodiscard]] const RoleSpec* role_of(const System& system, const FaceBox& face);

/// What ranks equal roles, of a node with this face: the `2` of term 2; empty: nothing does.
[[nodiscard]] std::string rank_value(const System& system, const FaceBox& face);
/// The same with its letter: `T2`.
[[nodiscard]] std::string rank_of(const System& system, const FaceBox& face);

/// The same of a record, and what its role is like.
[[nodiscard]] std::string rank_of(const TraceHeader& header, const FaceChanged& face);
[[nodiscard]] RoleStyle style_of(const TraceHeader& header, const FaceChanged& face);

/// The node of a record, as a world calls it.
[[nodiscard]] inline NodeId node_id(std::optional<std::size_t> node) {
  return node ? NodeId{static_cast<std::uint32_t>(*node)} : no_node;
}
/// Whether a new process begins, and not one goes on that stood still.
[[nodiscard]] inline bool is_boot(const StatusChanged& changed) {
  return changed.status == NodeStatus::up && changed.why == "boot";
}
/// Operations that programs only tell of have numbers from here on, beyond those that a world gives.
inline constexpr std::uint64_t first_told_operation = std::uint64_t{1} << 48U;
/// Whether the world gives a client something to do.
[[nodiscard]] bool is_request(const OperationStep& step);

/// What became of a claim in one run. REQUIRES: it was not ignored.
[[nodiscard]] ClaimStatus status_of(const sim::RunResult& run, const sim::ClaimReport& claim);

/// What is declared of a message or a fact: one of the system's `messages` or `facts`; null: nothing.
template <class Specs>
[[nodiscard]] const typename Specs::value_type* spec_of(const Specs& specs, const Message& message) {
  if (message.empty()) return nullptr;
  const auto found =
      std::find_if(specs.begin(), specs.end(), [&](const auto& spec) { return spec.type == &message.type(); });
  return found == specs.end() ? nullptr : &*found;
}

/// The same by the name of its type, as a record has it.
template <class Specs>
[[nodiscard]] const typename Specs::value_type* spec_named(const Specs& specs, std::string_view type) {
  const auto found =
      std::find_if(specs.begin(), specs.end(), [&](const auto& spec) { return spec.type->name == type; });
  return found == specs.end() ? nullptr : &*found;
}

/// Its few words for a diagram; empty: it has none.
template <class Specs>
[[nodiscard]] std::string label_of(const Specs& specs, const Message& message) {
  const auto* const spec = spec_of(specs, message);
  return spec == nullptr || spec->label == nullptr ? std::string() : spec->label(message);
}

}  // namespace orrery::trace
