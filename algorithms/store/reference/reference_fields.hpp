// Compares the fields of a node's state with the reference model's, so that a wrong value is reported in the step that
// stores it, under the rule about that field. algorithms/conformance/README.md lists the fields that are left out.
#pragma once

#include "algorithms/process/claim.hpp"
#include "algorithms/store/reference/reference.hpp"

namespace orrery::store::reference {

/// Each reports the first difference whose rule the scenario checks. REQUIRES: the model has taken the step.
void compare_fields(const Storage& model, const Step& step, Verdicts& verdicts);
void compare_fields(const Router& model, const Step& step, Verdicts& verdicts);
void compare_fields(const Coordinator& model, const Step& step, Verdicts& verdicts);
void compare_fields(const Client& model, const Step& step, Verdicts& verdicts);

}  // namespace orrery::store::reference
