// Uses the plan to turn the numbers that the dead process left behind into readable text.
#include "tools/engine/executor/lost_run.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/world/event_text.hpp"
#include "tools/engine/executor/last_words.hpp"

namespace orrery::tools {
namespace {

std::string expected_outcome(const sim::Expectation& expect) {
  switch (expect.kind) {
    case sim::Expectation::Kind::pass:
      return "pass";
    case sim::Expectation::Kind::any:
      return "any";
    case sim::Expectation::Kind::violates:
      break;
  }
  return fmt::format("violates {}", fmt::join(expect.violates, " or "));
}

}  // namespace

std::string crash_context_text(const sim::Plan& plan, const sim::CrashContext& at) {
  using Doing = sim::CrashContext::Doing;
  if (at.doing == Doing::nothing) return {};
  std::string text = fmt::format("event {} at {}: {}", at.event, print_duration(at.now), sim::event_text(plan, at));
  if (at.doing == Doing::judging) {
    const auto judges = plan.system->bind(plan.system_setup).judges();
    if (at.judge < judges.size()) text += ", " + sim::judging_text(judges[at.judge]->claims());
  }
  return text;
}

std::string last_delivery_text(const Death& death) {
  if (!death.timed_out() || death.at.message == nullptr) return {};
  return fmt::format(" at event {}, a delivery of {}", death.at.event, death.at.message->name);
}

sim::RunResult lost_run(const sim::Plan& plan, std::uint64_t seed, const Death& death) {
  sim::RunResult result;
  result.seed = seed;
  result.outcome = death.timed_out() ? sim::RunOutcome::hang : sim::RunOutcome::crash;
  result.events = death.at.event;
  result.simulated = death.at.now;
  const std::string place = crash_context_text(plan, death.at);
  const std::string how = death.how.starts_with("status ") ? "exit with " + death.how : death.how;
  result.failure = place.empty() ? how + last_delivery_text(death) : fmt::format("{} in {}", how, place);
  const std::string outcome = fmt::format("{}: {}", name_of(result.outcome), result.failure);
  if (const std::string line = campaign::telling_line(death.output); !line.empty()) result.failure += "\n" + line;
  result.expectations.push_back({"outcome", expected_outcome(plan.expect), outcome, false});
  return result;
}

std::vector<std::string> signature_of(const Death& death) {
  if (death.timed_out()) return {"took too long"};
  const std::string line = campaign::telling_line(death.output);
  if (line.empty()) return {death.how};
  return {death.how, campaign::kind_of_death(line)};
}

}  // namespace orrery::tools
