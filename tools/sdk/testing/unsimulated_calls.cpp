#include "tools/sdk/testing/unsimulated_calls.hpp"

#include <cstdio>
#include <cstdlib>
#include <utility>

#include <fmt/format.h>

#include "tools/base/console/text.hpp"

namespace orrery::detail {
namespace {

constexpr std::uint32_t refused_waits_max = 1'000;

UnsimulatedCalls* newest_unsimulated_calls = nullptr;

}  // namespace

UnsimulatedCalls::UnsimulatedCalls(Stances stances)
    : stances_(std::move(stances)), outer_(std::exchange(newest_unsimulated_calls, this)) {}

UnsimulatedCalls::~UnsimulatedCalls() { newest_unsimulated_calls = outer_; }

UnsimulatedCalls* UnsimulatedCalls::current() { return newest_unsimulated_calls; }

[[gnu::noinline]] bool UnsimulatedCalls::admit(UserCode& code, UnsimulatedCall kind, std::string_view action) {
  const DoubtSpec& doubt = unsimulated_doubts[static_cast<std::size_t>(kind)];
  if (stance_on(doubt, stances_) == Stance::dismissed) return true;
  // The report describes the last run that fails, and its first failure.
  if (Seen& seen = (*seen_)[static_cast<std::size_t>(kind)]; code.failures() == 0) {
    *fmt::format_to_n(seen.sentence.data(), seen.sentence.size() - 1, "{} {}", code.subject(), action).out = '\0';
    seen.stack.record_callers();
    seen.is_set = true;
  }
  std::string complaint = fmt::format(R"({}, which is not simulated; {}, or allow it with dismiss("{}"))", action,
                                      doubt.remedy, doubt.name);
  if (kind == UnsimulatedCall::sleep && code.failures() >= refused_waits_max) {
    fmt::print(stderr, "{} {}\n", code.subject(), complaint);
    std::abort();
  }
  code.fail(std::move(complaint));
  return false;
}

void UnsimulatedCalls::list_doubts(sim::ObligationWriter& list) const {
  for (std::size_t kind = 0; kind < seen_->size(); ++kind)
    if (const Seen& seen = (*seen_)[kind]; seen.is_set)
      list.raise(unsimulated_doubts[kind], fmt::format("{}, which is not simulated", seen.sentence.data()));
}

std::string UnsimulatedCalls::stacks() const {
  std::string text;
  for (const Seen& seen : *seen_)
    if (seen.is_set) text += fmt::format("{} with this {}", tools::visible(seen.sentence.data()), seen.stack.text());
  return text;
}

}  // namespace orrery::detail
