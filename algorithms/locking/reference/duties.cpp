// Only a node's first violation is reported, because later ones say nothing about the bug.
#include "algorithms/locking/reference/duties.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

namespace orrery::locking {

namespace {

/// Whether the effect is visible to others, so that the reference model must require it.
bool is_visible_effect(const Effect& effect) {
  return std::holds_alternative<Send>(effect) || std::holds_alternative<Append>(effect) ||
         std::holds_alternative<Finish>(effect) || std::holds_alternative<Halt>(effect);
}

}  // namespace

Duties::Duties(const Step& step, const Rules& rules, Verdicts& verdicts, std::span<const std::string_view> timers,
               Conduct& conduct)
    : step_(step),
      rules_(rules),
      verdicts_(verdicts),
      timers_(timers),
      conduct_(conduct),
      appended_(step.inputs.appended) {}

bool Duties::begin() {
  if (step_.kind != EventKind::timer) return true;
  if (step_.inputs.timer.value >= timers_.size()) return false;
  Conduct::Timer& timer = conduct_.timers.at(step_.inputs.timer.value);
  deciding_ = timer.rule;
  timer.due.reset();
  return std::exchange(timer.owed, false);
}

void Duties::end() {
  for (std::size_t i = 0; i < step_.effects.size(); ++i) {
    const Effect& effect = step_.effects[i];
    if (const auto* set = std::get_if<SetTimer>(&effect)) {
      if (set->timer.value < timers_.size()) conduct_.timers.at(set->timer.value).due = step_.inputs.now + set->after;
    } else if (const auto* cancel = std::get_if<CancelTimer>(&effect)) {
      if (cancel->timer.value < timers_.size()) conduct_.timers.at(cancel->timer.value).due.reset();
    } else if (is_visible_effect(effect) && !is_taken(i)) {
      return breach(deciding_, fmt::format("must not {}, but does", words_for(effect)));
    }
  }
  keep(deciding_);
  for (std::size_t i = 0; i < timers_.size(); ++i) {
    const Conduct::Timer& timer = conduct_.timers[i];
    if (!timer.owed || (timer.due && *timer.due >= timer.earliest && *timer.due <= timer.latest)) continue;
    const auto from_now = [&](Monotonic at) { return print_duration(at - step_.inputs.now); };
    return breach(timer.rule, fmt::format("must set its timer `{}` to fire in {}{}, but it {}", timers_[i],
                                          from_now(timer.earliest),
                                          timer.latest > timer.earliest ? " to " + from_now(timer.latest) : "",
                                          timer.due ? "fires in " + from_now(*timer.due) : "is not set"));
  }
}

void Duties::sync(Rule rule) {
  const bool done = std::any_of(step_.effects.begin(), step_.effects.end(), [&](const Effect& effect) {
    const auto* asked = std::get_if<Sync>(&effect);
    return asked != nullptr && asked->upto >= appended_;
  });
  done ? keep(rule) : miss(rule, Sync{appended_});
}

void Duties::finish(Rule rule, OperationId operation, Outcome outcome, Message result) {
  const bool done = take<Finish>([&](const Finish& each) {
    return each.operation == operation && each.outcome == outcome && each.result == result;
  });
  done ? keep(rule) : miss(rule, Finish{operation, outcome, std::move(result)});
}

void Duties::forbid_success(Rule rule) {
  for (const Effect& effect : step_.effects)
    if (const auto* ended = std::get_if<Finish>(&effect); ended != nullptr && ended->outcome == Outcome::ok)
      breach(rule, fmt::format("must not {}, but does", words_for(effect)));
}

void Duties::halt(Rule rule) {
  take<Halt>([](const Halt&) { return true; }) ? keep(rule) : miss(rule, Halt{});
}

void Duties::set_timer(Rule rule, TimerId timer, DurationRange after) {
  Conduct::Timer& own = conduct_.timers.at(timer.value);
  own = {own.due, true, rule, step_.inputs.now + after.min, step_.inputs.now + after.max};
  keep(rule);
}

bool Duties::is_taken(std::size_t effect) const {
  if (effect < first_effects) return (taken_ >> effect & 1U) != 0;
  return std::find(taken_later_.begin(), taken_later_.end(), effect) != taken_later_.end();
}

void Duties::keep(Rule rule) {
  rules_.check(verdicts_, rule, true, step_.node, [] { return std::string(); });
}

void Duties::miss(Rule rule, const Effect& owed) {
  // Find what it did instead: an effect of the same kind, if there is one.
  const Effect* instead = nullptr;
  for (std::size_t i = 0; i < step_.effects.size(); ++i) {
    const Effect& effect = step_.effects[i];
    if (!is_visible_effect(effect) || is_taken(i)) continue;
    if (instead == nullptr || (instead->index() != owed.index() && effect.index() == owed.index())) instead = &effect;
  }
  breach(rule, fmt::format("must {}, but {}", words_for(owed),
                           instead == nullptr ? "does not" : "instead proceeds to " + words_for(*instead)));
}

/// If the scenario does not check that rule, the model goes on, so that the other rules are still checked.
void Duties::departs(const std::string& how) {
  if (conduct_.astray) return;
  breach(deciding_, how);
  conduct_.astray = verdicts_.broken().has_value();
}

void Duties::breach(Rule rule, const std::string& how) {
  if (std::exchange(conduct_.astray, true)) return;
  rules_.check(verdicts_, rule, false, step_.node,
               [&] { return fmt::format("{} {} ({})", step_.world.name(step_.node), how, occasion()); });
}

std::string Duties::words_for(const Effect& effect) const {
  if (const auto* sent = std::get_if<Send>(&effect))
    return fmt::format("send {} to {}{}", print(sent->message), step_.world.name(sent->to),
                       sent->after > Lsn{} ? fmt::format(" once record {} is on disk", sent->after.value) : "");
  if (const auto* written = std::get_if<Append>(&effect)) return "log " + print(written->record);
  if (const auto* ended = std::get_if<Finish>(&effect))
    return fmt::format("complete its operation as `{}`{}", name_of(ended->outcome),
                       ended->result.empty() ? "" : " with " + print(ended->result));
  return std::holds_alternative<Sync>(effect) ? "sync its log" : "halt";
}

std::string Duties::occasion() const {
  switch (step_.kind) {
    case EventKind::deliver:
      return fmt::format("on receiving {} from {}", print(*step_.message), step_.world.name(step_.from));
    case EventKind::timer:
      return fmt::format("when its timer `{}` fires",
                         step_.inputs.timer.value < timers_.size() ? timers_[step_.inputs.timer.value] : "?");
    case EventKind::durable:
      return fmt::format("when record {} is on disk", step_.inputs.durable.value);
    case EventKind::arrival:
      return "on " + print(step_.inputs.operation->command);
    case EventKind::start:
    case EventKind::fault:
      break;
  }
  return "at startup";
}

}  // namespace orrery::locking
