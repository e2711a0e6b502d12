// All text about a decision is produced here, so that the console, reports and pages agree.
#include "tools/report/why/decision_words.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "tools/render/events/text.hpp"

namespace orrery::tools {
namespace {

constexpr unsigned nearly_all = 90;  // percent
constexpr unsigned chance = 5;       // likewise: a smaller difference is noise

unsigned percent_of(const sim::Decision& decision, std::size_t moment) {
  return (decision.moments[moment].failed * 100 + decision.futures / 2) / decision.futures;
}

/// Whether the steepest rise is more than sampling noise: a chi-squared test of the two counts, at the 1% level.
bool is_rise_significant(const sim::Decision& decision) {
  constexpr double critical_value = 6.635;
  const double before = decision.moments[decision.before].failed;
  const double after = decision.moments[decision.turning].failed;
  const double reruns = 2.0 * decision.futures;
  const double failed = before + after;
  return after > before && reruns * (after - before) * (after - before) >= critical_value * failed * (reruns - failed);
}

/// Keeps only the first and last row of each range with a similar percentage.
std::vector<DecisionRow> without_repetitions(const std::vector<DecisionRow>& rows) {
  constexpr std::size_t few_rows = 12;
  if (rows.size() <= few_rows) return rows;
  const auto same = [](const DecisionRow& a, const DecisionRow& b) {
    return std::max(a.percent, b.percent) - std::min(a.percent, b.percent) <= chance;
  };
  std::vector<DecisionRow> kept;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const bool inside = i > 0 && i + 1 < rows.size() && same(kept.back(), rows[i]) && same(rows[i], rows[i + 1]);
    if (!inside || rows[i].decisive || rows[i + 1].decisive) kept.push_back(rows[i]);
  }
  return kept;
}

/// `n1, timer hello at 1.2 s (step 3: fire "hello n1")`.
std::string event_text_of(const sim::Plan& plan, const sim::DecidedMoment& moment) {
  std::string event =
      fmt::format("{} at {}", moment.what.empty() ? "the start" : moment.what, diagrams::time_text(moment.at.count()));
  if (moment.step) event += fmt::format(" (step {}: {})", *moment.step + 1, plan.steps[*moment.step].text);
  return event;
}

}  // namespace

bool has_decisive_event(const sim::Decision& decision) {
  return percent_of(decision, 0) < nearly_all && is_rise_significant(decision) &&
         !decision.moments[decision.turning].follows_gap;
}

std::vector<DecisionRow> rows_of(const sim::Plan& plan, const sim::Decision& decision) {
  std::vector<DecisionRow> rows{{"", "the start", percent_of(decision, 0), false}};
  for (std::size_t i = 1; i < decision.moments.size(); ++i) {
    const sim::DecidedMoment& moment = decision.moments[i];
    // If a step has several events, the last one is used.
    const bool same_step = moment.step && i > 1 && decision.moments[i - 1].step == moment.step;
    if (!same_step) rows.emplace_back();
    DecisionRow& row = rows.back();
    row.when = moment.step ? fmt::format("{}", *moment.step + 1) : diagrams::time_text(moment.at.count());
    row.what = moment.step ? plan.steps[*moment.step].text : moment.what;
    row.percent = percent_of(decision, i);
    row.decisive = row.decisive || (i == decision.turning && has_decisive_event(decision));
  }
  return without_repetitions(rows);
}

std::string sentence_of(const sim::Plan& plan, const sim::Decision& decision) {
  const unsigned at_first = percent_of(decision, 0);
  if (at_first >= nearly_all)
    return fmt::format("The failure was almost certain from the start: {} % of all reruns fail. It is detected at {}.",
                       at_first, event_text_of(plan, decision.moments.back()));
  const std::string event = event_text_of(plan, decision.moments[decision.turning]);
  const unsigned before = percent_of(decision, decision.before);
  if (!is_rise_significant(decision))
    return fmt::format("With {} reruns from each point, every rise in the failure rate may be noise.{}",
                       decision.futures, decision.futures < 10 ? " Try --futures 10." : "");
  if (!has_decisive_event(decision))
    return fmt::format("The failure rate rises most, from {} % to {} %, between {} and {}.", before,
                       percent_of(decision, decision.turning),
                       diagrams::time_text(decision.moments[decision.before].at.count()),
                       diagrams::time_text(decision.moments[decision.turning].at.count()));
  if (decision.turning + 1 == decision.moments.size())
    return fmt::format("The failure was avoidable until the end: before the last event, {}, {} % of reruns fail.",
                       event, before);
  return fmt::format(
      "The failure rate rises most at {}: {} % of reruns fail from just before this event, and {} % from just after "
      "it. The bug itself may be in another event.",
      event, before, percent_of(decision, decision.turning));
}

Json decision_json(const sim::Plan& plan, const sim::Decision& decision) {
  Json moments = Json::array();
  for (const sim::DecidedMoment& moment : decision.moments) {
    Json json{{"event", moment.event}, {"at_ns", moment.at.count()}, {"what", moment.what}, {"failed", moment.failed}};
    if (moment.step) json["step"] = {{"number", *moment.step + 1}, {"text", plan.steps[*moment.step].text}};
    moments.push_back(std::move(json));
  }
  return {{"claim", decision.claim},
          {"evidence", decision.evidence},
          {"futures", decision.futures},
          {"moments", std::move(moments)},
          {"decisive", decision.turning},
          {"decisive_supported", has_decisive_event(decision)},
          {"said", sentence_of(plan, decision)}};
}

}  // namespace orrery::tools
