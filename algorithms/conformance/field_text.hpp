// The evidence for a field of a node's state that differs from its reference model's.
#pragma once

#include <string>
#include <string_view>

#include <fmt/format.h>

#include "algorithms/conformance/evidence.hpp"
#include "algorithms/process/claim.hpp"

namespace orrery::conformance {

[[nodiscard]] inline std::string cause_text(const Step& step) {
  if (step.message == nullptr) return fmt::format("the event `{}`", name_of(step.kind));
  return fmt::format("receiving {} from {}", text_of(*step.message, step.world), field_text(step.from, step.world));
}

template <class T>
[[nodiscard]] std::string field_evidence(const Step& step, std::string_view field, const T& actual, const T& expected) {
  return fmt::format("{} has `{}` = {}, but the model has {} (after {})", step.world.name(step.node), field,
                     field_text(actual, step.world), field_text(expected, step.world), cause_text(step));
}

}  // namespace orrery::conformance
