// Deadlines use integer arithmetic only, because they decide how a run ends.
#include "algorithms/process/deadline.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "algorithms/process/visit.hpp"

namespace orrery {

std::int64_t ScenarioDelays::attempts(std::uint32_t messages) const {
  constexpr std::int64_t certain = 1'000'000'000;
  std::int64_t arrives = certain;
  for (std::uint32_t i = 0; i < messages; ++i) arrives = arrives * (certain - loss.parts_per_billion) / certain;
  std::int64_t count = 0;
  for (std::int64_t all_fail = certain; all_fail >= certain / 1'000'000 && count < 100; ++count)
    all_fail = all_fail * (certain - arrives) / certain;
  return count;
}

Duration sum_of(const DeadlineTerms& terms) {
  constexpr Duration longest = std::chrono::years(1);
  Duration sum{};
  for (const DeadlineTerm& term : terms)
    if (term.count > 0) sum = std::min(longest, sum + term.count * std::min(term.each, longest / term.count));
  return sum;
}

std::string sum_text(const DeadlineTerms& terms) {
  std::string text;
  for (const DeadlineTerm& term : terms) {
    if (term.count <= 0 || term.each == Duration(0)) continue;
    if (!text.empty()) text += " + ";
    if (term.count > 1) text += fmt::format("{} x ", term.count);
    text += fmt::format("{} {}", term.what, print_duration(term.each));
  }
  return text;
}

}  // namespace orrery
