// Reads the part of an action that is passed on to the machine of an unmodified binary.
#pragma once

#include <optional>

#include "sim/scenario/binding.hpp"

namespace orrery::scenario {

/// `action` is what has been read of `element` so far. Returns nothing if the action has no such part.
[[nodiscard]] std::optional<MachineFault> read_machine_fault(const Binding& binding, const JsonValue& element,
                                                             const sim::FaultKind& spec, const sim::Action& action);

}  // namespace orrery::scenario
