// The text with which reports explain the default deadline of a liveness property.
#include "sim/plan/plan.hpp"

#include <fmt/format.h>

namespace orrery::sim {

std::string DefaultDeadline::text() const {
  const Duration sum = sum_of(terms);
  if (sum == Duration(0)) return print_duration(minimum);
  const std::string equation = fmt::format("{} = {}", print_duration(sum), sum_text(terms));
  return sum >= minimum ? equation : fmt::format("{} (its minimum; the sum is {})", print_duration(minimum), equation);
}

}  // namespace orrery::sim
