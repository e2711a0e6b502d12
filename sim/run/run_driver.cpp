// Limits and hangs are checked only once per thousand events, so the checks cost almost nothing.
#include "sim/run/run_driver.hpp"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "sim/world/event_text.hpp"

namespace orrery::sim {
namespace {

constexpr std::uint64_t events_between_checks = 1'024;

/// The most frequent event and its approximate count among the last `events`, estimated by running a copy of the world
/// a little further.
std::string most_frequent_event(const World& world, std::uint64_t events) {
  constexpr std::uint64_t looked_at = 2'000;
  World copy = world;
  std::map<std::string, std::uint64_t> counts;
  std::uint64_t seen = 0;
  for (; seen < looked_at; ++seen) {
    const std::optional<PendingEvent> next = copy.first_pending();
    if (!next) break;
    const std::string text = event_text(copy.setup(), *next);
    ++counts[next->kind == EventKind::durable ? text.substr(0, text.find(" up to")) : text];
    try {
      if (!copy.step_until(Duration::max())) break;
    } catch (const EnsureFailure&) {  // the run itself never gets this far
      break;
    }
  }
  const auto most =
      std::max_element(counts.begin(), counts.end(), [](const auto& a, const auto& b) { return a.second < b.second; });
  if (most == counts.end()) return {};
  const std::uint64_t times = events / std::max<std::uint64_t>(seen, 1) * most->second;
  return fmt::format("; most frequent event: {} (about {} times)", most->first, times);
}

std::string stalled_time_message(const World& world, std::uint64_t events) {
  return fmt::format("time stands still at {}: {} events ran without simulated time advancing{}",
                     print_duration(world.now()), events, most_frequent_event(world, events));
}

template <class Advance>
RunEnding drive_by(World& world, Duration end, const RunLimits& limits, Advance&& advance) {
  const Duration whole = end;
  end = std::min(end, limits.until_time.value_or(end));
  const std::uint64_t last_event = std::min(limits.events, limits.until_event.value_or(limits.events));
  Duration time = world.now();
  std::uint64_t events_before = world.events();  // the event count when the clock first read `time`
  bool more = true;
  while (more && world.events() < last_event) {
    const std::uint64_t check = std::min(last_event, world.events() + events_between_checks);
    while (more && world.events() < check) more = advance(end);
    if (world.now() != time) {
      time = world.now();
      events_before = world.events();
    } else if (more && world.events() - events_before >= limits.events_at_one_time) {
      return {stalled_time_message(world, world.events() - events_before)};
    }
    if (more && limits.interrupted != nullptr && limits.interrupted()) return {"", true, false};
  }
  const bool by_event = more && limits.until_event && world.events() >= *limits.until_event;
  if (by_event || (!more && end < whole && world.now() >= end)) return {"", false, true};
  if (world.events() >= limits.events)
    return {fmt::format("the run had not finished after {} events, at {}{}", limits.events, print_duration(world.now()),
                        most_frequent_event(world, limits.events))};
  return {};
}

}  // namespace

RunEnding drive(World& world, Duration end, const RunLimits& limits) {
  return drive_by(world, end, limits, [&](Duration until) { return world.step_until(until); });
}

RunEnding RunDriver::drive(World& world, Duration end, const RunLimits& limits) {
  if (scheduler_ == nullptr && follower_.leaves_it_to_time() && questions_.empty())
    return ending(world, sim::drive(world, end, limits));
  return ending(world, drive_by(world, end, limits, [&](Duration until) { return advance(world, until); }));
}

RunEnding RunDriver::ending(const World& world, RunEnding limit) const {
  limit.stuck = stuck();
  limit.steps_done = steps_done();
  limit.questions = questions(world);
  return limit;
}

/// Stops at each time at which a question is asked or evaluated.
bool RunDriver::advance(World& world, Duration end) {
  while (true) {
    const Duration next = questions_.next_look(world, end);
    if (scheduler_ != nullptr && !scheduler_->leaves_it_to_time(world) && step(world, *scheduler_, next)) return true;
    if (follower_.advance(world, next)) return true;
    questions_.look(world);
    if (next == end || world.stopped() || !stuck().empty()) return false;
  }
}

}  // namespace orrery::sim
