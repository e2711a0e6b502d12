#include "sim/world/checkers.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/exploring.hpp"
#include "algorithms/process/precedence.hpp"
#include "sim/world/crash_context.hpp"
#include "sim/world/event_text.hpp"

namespace orrery::sim {

Checkers::Checkers(const WorldSetup& setup) : setup_(&setup) {
  for (std::unique_ptr<Judge>& judge : setup.parts.judges()) {
    const std::span<const ClaimInfo> properties = judge->claims();
    std::vector<Verdicts::Mark> marks(properties.size());
    for (std::uint32_t i = 0; i < properties.size(); ++i) {
      Duration within = properties[i].within;
      for (const ClaimSetup& configured : setup.claims) {
        if (configured.name != properties[i].name) continue;
        marks[i].ignored = configured.ignored;
        marks[i].is_named = configured.is_named;
        within = configured.within.value_or(within);
      }
      if (properties[i].kind == ClaimKind::eventually && !marks[i].ignored)
        liveness_.push_back({static_cast<std::uint32_t>(checkers_.size()), i, within});
    }
    checkers_.emplace_back(Checker{Cloned<Judge>(std::move(judge)), Verdicts(std::move(marks))});
  }
  has_open_deadlines_ = !liveness_.empty();
}

// --- Invariants

void Checkers::check(const PartContext& context, const orrery::Step& step) {
  crash_context->doing = CrashContext::Doing::judging;
  const Checker* worst = nullptr;
  std::uint32_t index = 0;
  for (Cow<Checker>& shared : checkers_) {
    crash_context->judge = index++;
    try {
      if (!shared->judge->concerns(step)) continue;
      Checker& own = shared.write();
      own.judge->judge(step, own.verdicts);
    } catch (const EnsureFailure& failure) {
      if (worst != nullptr) report_violation(context, *worst);
      throw HandlerFailure(failure, event_text(*setup_, *crash_context) + ", " + judging_text(shared->judge->claims()));
    }
    if (shared->verdicts.broken()) [[unlikely]]
      if (worst == nullptr || takes_precedence(shared->violated(), worst->violated())) worst = &*shared;
  }
  if (worst != nullptr) [[unlikely]]
    report_violation(context, *worst);
}

void Checkers::run_deferred_checks(const PartContext& context) {
  for (Cow<Checker>& shared : checkers_) {
    if (!shared->judge->has_deferred_checks()) continue;
    Checker& own = shared.write();
    own.judge->run_deferred_checks(own.verdicts);
    if (own.verdicts.broken()) return report_violation(context, own);
  }
}

void Checkers::report_violation(const PartContext& context, const Checker& checker) {
  const Verdicts::Broken& broken = *checker.verdicts.broken();
  context.listener.on_violation({std::string(checker.violated().name), broken.node, context.now, context.event_number,
                                 broken.evidence, std::nullopt, broken.cites});
}

// --- Liveness

void Checkers::set_quiet(Duration since, bool beside, Duration late_until) {
  quiet_ = {since, quiet_.number + 1, beside, late_until};
  has_open_deadlines_ = !liveness_.empty();
}

void Checkers::check_deadlines(const PartContext& context, const WorldView& world) {
  if (quiet_.since > context.now) return;
  has_open_deadlines_ = false;
  for (Liveness& each : liveness_) {
    if (each.progress.is_settled(quiet_)) continue;
    has_open_deadlines_ = true;
    const Verdicts::Mark& mark = mark_of(each);
    if (mark.excused)
      each.progress.put_off(quiet_, context.now);
    else if (!each.progress.judge(mark.holds, quiet_, context.now, each.within))
      on_deadline_expired(context, world, each);
  }
}

void Checkers::on_deadline_expired(const PartContext& context, const WorldView& world, Liveness& liveness) {
  const Judge& judge = *checkers_[liveness.checker]->judge;
  crash_context->judge = liveness.checker;
  crash_context->doing = CrashContext::Doing::judging;
  const std::string why = judge.why_not(liveness.property, world, context.now);
  crash_context->doing = CrashContext::Doing::nothing;
  const std::string_view name = judge.claims()[liveness.property].name;
  std::string evidence = fmt::format("not true within {} after {}{}{}", print_duration(liveness.within),
                                     print_duration(liveness.progress.since()), why.empty() ? "" : ": ", why);
  if (!setup_->parts.confirm_timeout || setup_->parts.confirm_timeout(name, evidence))
    context.listener.on_violation({std::string(name), no_node, context.now, context.event_number, std::move(evidence)});
  else
    liveness.progress.put_off(quiet_, context.now);
}

bool Checkers::awaits_liveness() const {
  return std::ranges::any_of(
      liveness_, [&](const Liveness& each) { return !each.progress.is_settled(quiet_) && !mark_of(each).excused; });
}

std::optional<Duration> Checkers::unmet_deadline() const {
  std::optional<Duration> longest;
  for (const Liveness& each : liveness_)
    if (const Verdicts::Mark& mark = mark_of(each); !mark.has_held && !mark.excused)
      longest = std::max(longest.value_or(each.within), each.within);
  return longest;
}

// --- Results

std::vector<ClaimReport> Checkers::reports() const {
  std::size_t count = 0;
  for (const Cow<Checker>& checker : checkers_) count += checker->verdicts.marks().size();
  std::vector<ClaimReport> reports;
  reports.reserve(count + 1);  // World::claims() may add linearizability
  for (std::size_t index = 0; index < checkers_.size(); ++index) {
    const std::span<const ClaimInfo> properties = checkers_[index]->judge->claims();
    const std::span<const Verdicts::Mark> marks = checkers_[index]->verdicts.marks();
    const std::size_t first = reports.size();
    for (std::size_t i = 0; i < properties.size(); ++i)
      reports.push_back(
          {properties[i], marks[i].checks, marks[i].ignored, marks[i].holds, marks[i].broken, marks[i].excused});
    for (const Liveness& each : liveness_) {
      if (each.checker != index) continue;
      ClaimReport& report = reports[first + each.property];
      report.came_true = each.progress.holds(quiet_);
      report.holds = report.came_true || (report.excused && report.holds && quiet_.since != Duration::max());
    }
  }
  return reports;
}

bool Checkers::recall(Remembered& memory) const {
  return std::ranges::all_of(checkers_, [&](const Cow<Checker>& checker) { return memory.read(*checker->judge); });
}

void Checkers::collect_commits() {
  for (Cow<Checker>& checker : checkers_) checker.write().verdicts.commits().emplace();
}

}  // namespace orrery::sim
