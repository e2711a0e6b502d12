// The scenario generator. It completes a document that has the key "generate" with a configuration that it draws from
// the system's declarations. The result is an ordinary scenario, which is what gets saved and minimized.
#pragma once

#include <functional>

#include "sim/plan/plan.hpp"
#include "sim/scenario/json_document.hpp"
#include "sim/scenario/picks.hpp"
#include "sim/scenario/reader.hpp"

namespace orrery::scenario {

/// Binds a document as far as its errors allow.
using BindDocument = std::function<sim::Plan(const JsonValue& root, ErrorList& errors)>;

/// Replaces the key "generate" by what it asks for. Values that the document has are kept. Does nothing without the
/// key. Returns false after reporting an error. `obligations` gets the value for Plan::generated.
bool generate_configuration(JsonValue& root, const System& system, Luck& luck, const BindDocument& bind,
                            const Reader& read, std::vector<Obligation>& obligations);

}  // namespace orrery::scenario
