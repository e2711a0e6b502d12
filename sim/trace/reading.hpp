// Describes values in their system's own terms: a node's role and term, a short label for a message, and the result of
// a property. All reports use these functions, so that they agree.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "algorithms/process/face.hpp"
#include "algorithms/process/message.hpp"
#include "algorithms/process/system.hpp"
#include "sim/run/run.hpp"
#include "sim/trace/record.hpp"

namespace orrery::trace {

/// The first of the system's roles that a node with this observable state holds, or null.
[[nodiscard]] const RoleSpec* role_of(const System& system, const FaceBox& face);

/// The term or epoch in this observable state: the `2` of term 2. Empty if the system has none.
[[nodiscard]] std::string rank_value(const System& system, const FaceBox& face);
/// The same with its letter: `T2`.
[[nodiscard]] std::string rank_of(const System& system, const FaceBox& face);

/// The same for a record, and the style of its role.
[[nodiscard]] std::string rank_of(const TraceHeader& header, const FaceChanged& face);
[[nodiscard]] RoleStyle style_of(const TraceHeader& header, const FaceChanged& face);

/// A record's node as a NodeId.
[[nodiscard]] inline NodeId node_id(std::optional<std::size_t> node) {
  return node ? NodeId{static_cast<std::uint32_t>(*node)} : no_node;
}
/// Whether a new process starts, as opposed to a paused one resuming.
[[nodiscard]] inline bool is_boot(const StatusChanged& changed) {
  return changed.status == NodeStatus::up && changed.why == "boot";
}
/// Operations that unmodified binaries report themselves are numbered from here, above those that a world assigns.
inline constexpr std::uint64_t first_told_operation = std::uint64_t{1} << 48U;
/// Whether this step is the world invoking an operation at a client.
[[nodiscard]] bool is_request(const OperationStep& step);

/// A property's result in one run. REQUIRES: it was not ignored.
[[nodiscard]] ClaimStatus status_of(const sim::RunResult& run, const sim::ClaimReport& claim);

/// The declaration of a message or a fact, from the system's `messages` or `facts`; null if there is none.
template <class Specs>
[[nodiscard]] const typename Specs::value_type* spec_of(const Specs& specs, const Message& message) {
  if (message.empty()) return nullptr;
  const auto found =
      std::find_if(specs.begin(), specs.end(), [&](const auto& spec) { return spec.type->id == message.type().id; });
  return found == specs.end() ? nullptr : &*found;
}

/// The same by the name of its type, as a record has it.
template <class Specs>
[[nodiscard]] const typename Specs::value_type* spec_named(const Specs& specs, std::string_view type) {
  const auto found =
      std::find_if(specs.begin(), specs.end(), [&](const auto& spec) { return spec.type->name == type; });
  return found == specs.end() ? nullptr : &*found;
}

/// Its short label for a diagram; empty if it has none.
template <class Specs>
[[nodiscard]] std::string label_of(const Specs& specs, const Message& message,
                                   std::span<const std::string> node_names = {}) {
  const auto* const spec = spec_of(specs, message);
  if (spec == nullptr) return {};
  return spec->label != nullptr && spec->type == &message.type() ? spec->label(message)
                                                                 : default_label(message, node_names);
}

}  // namespace orrery::trace
