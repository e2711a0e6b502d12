// Compares one field of a node's state with the reference model's, so that a wrong value is reported in the step that
// stores it, under the rule about that field. algorithms/conformance/README.md lists the fields that are left out.
#pragma once

#include <string>
#include <type_traits>

#include "algorithms/conformance/field_text.hpp"
#include "algorithms/locking/reference/rules.hpp"
#include "algorithms/process/claim.hpp"
#include "algorithms/process/visit.hpp"

namespace orrery::locking {

/// Reports the first difference whose rule the scenario checks.
class FieldCheck {
 public:
  FieldCheck(const Step& step, const Rules& rules, Verdicts& verdicts)
      : step_(step), rules_(rules), verdicts_(verdicts) {}

  /// Returns whether the values are equal.
  template <class T>
  bool operator()(Rule rule, const char* field, const T& actual, const std::type_identity_t<T>& expected) const {
    if (actual == expected) return true;
    if (!verdicts_.broken())
      rules_.check(verdicts_, rule, false, step_.node,
                   [&] { return conformance::field_evidence(step_, field, actual, expected); });
    return false;
  }

 private:
  const Step& step_;
  const Rules& rules_;
  Verdicts& verdicts_;
};

}  // namespace orrery::locking
