// The ordinary loader rejects invalid files, and a run shows whether a valid one fails.
#include "tools/engine/shrink/reduction.hpp"

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include "algorithms/process/digest.hpp"
#include "tools/engine/shrink/fault_list.hpp"

namespace orrery::tools {

Reduction::Reduction(const Recorded& recorded, const ShrinkRequest& request, const Acceptance& acceptance,
                     const Shrunk::Size& input)
    : is_over_([&acceptance] { return acceptance.budget().is_used_up(); }),
      task_{recorded, request, acceptance, is_over_},
      input_(input),
      current_{recorded.document, recorded.result.seed, recorded.fell} {
  // The path of the schema is relative to the original file.
  for (const char* key : {"$schema", "teach", "ask", "draw", "stop", "runs"}) current_.file.erase(key);
}

bool Reduction::begin() {
  if (budget().is_used_up()) return false;
  std::optional<Candidate> first = attempt(with_faults(file(), recorded().fired), {.seeds = 40});
  if (!first) first = attempt(file(), {.seeds = 1});
  if (first) set_current(*std::move(first));
  return has_begun_;
}

void Reduction::set_current(Candidate candidate) {
  if (current_.is_within(input_) && !candidate.is_within(input_)) {
    last_within_input_ = std::move(current_);
    last_has_begun_ = has_begun_;
  }
  if (!candidate.is_within(input_) && (!too_large_ || candidate.actions() < too_large_->actions()))
    too_large_ = candidate;
  current_ = std::move(candidate);
  has_begun_ = true;
}

bool Reduction::return_within_input() {
  may_grow_ = false;
  if (current_.is_within(input_) || !last_within_input_) return false;
  current_ = *last_within_input_;
  has_begun_ = last_has_begun_;
  return true;
}

std::uint64_t Reduction::affordable_events() const {
  constexpr std::uint64_t growth_max = 4;
  constexpr std::uint64_t runs_needed = 1'000;
  if (runs_are_slow()) return events_max_;  // limits() lets their runs grow only slowly
  return std::min(events_max_, std::max(growth_max * recorded().fell.size.events, budget().events() / runs_needed));
}

std::optional<Candidate> Reduction::attempt(const Json& file, const Demands& demands) const {
  if (order_in(file) != order_in(task_.recorded.document)) return std::nullopt;
  const bool stays_within = !may_grow_ && current_.is_within(input_);
  std::uint64_t events = stays_within ? std::min(input_.events, affordable_events()) : affordable_events();
  if (demands.fewer_events) events = current_.events() - std::min<std::uint64_t>(current_.events(), 1);
  if (demands.events_percent > 0) events = std::min(events, current_.events() * demands.events_percent / 100);
  sim::RunLimits own = limits();
  if (own.until_event && events < *own.until_event) own.until_event = events + 1;
  std::uint64_t seeds = runs_are_slow() ? (demands.seeds + 5) / 6 : demands.seeds;
  if (is_quiet(file) || runs_are_costly()) seeds = 1;
  for (std::uint64_t i = 0; i < seeds; ++i) {
    if (i > 0 && i == current_.seed) continue;
    if (i > 0 && (has_begun_ ? budget().is_out_of_time() : is_over())) break;
    std::optional<Candidate> candidate = task_.acceptance.accept(file, i == 0 ? current_.seed : i, own,
                                                                 has_begun_ || runs_are_slow() ? &current_ : nullptr);
    if (!candidate || candidate->events() > events || (stays_within && !candidate->is_within(input_))) continue;
    if (!demands.fewer_actions || candidate->actions() < current_.actions()) return candidate;
  }
  return std::nullopt;
}

std::uint64_t Reduction::key_of(const Json& file, const Demands& demands) const {
  const std::uint64_t kind = 4 * demands.seeds + (demands.fewer_events ? 2 : 0) + (demands.fewer_actions ? 1 : 0);
  return mix(mix(name_hash(trace::line_of(file)), current_.seed), mix(kind, demands.events_percent));
}

std::optional<std::size_t> Reduction::take_first(std::size_t count, const std::function<Json(std::size_t)>& file_at,
                                                 const Demands& demands) {
  std::optional<std::size_t> taken;
  std::optional<Candidate> candidate;
  std::vector<std::uint64_t> rejected;  // kept apart until the end, since parallel jobs would not see them
  budget().run_in_order({.count = count,
                         .are_long = runs_are_slow() || current_.events() >= long_run_events,
                         .work = [&](std::size_t i) -> Json {
                           const Json file = file_at(i);
                           if (file.is_null() || (has_begun_ && file == current_.file)) return nullptr;
                           const std::uint64_t key = key_of(file, demands);
                           if (rejected_.contains(key)) return nullptr;
                           const std::optional<Candidate> made = attempt(file, demands);
                           return made ? json_of(made) : Json(key);
                         },
                         .take =
                             [&](std::size_t i, Json result) {
                               if (result.is_number()) rejected.push_back(result.get<std::uint64_t>());
                               if (!result.is_array()) return false;
                               candidate = read_candidate(std::move(result));
                               taken = i;
                               return true;
                             },
                         .is_over = is_over_});
  rejected_.insert(rejected.begin(), rejected.end());
  if (candidate) set_current(*std::move(candidate));
  return taken;
}

bool Reduction::take_first(std::span<const Json> files, const Demands& demands) {
  const auto file_at = [&](std::size_t i) {
    const auto earlier = files.first(i);
    return std::ranges::find(earlier, files[i]) == earlier.end() ? files[i] : Json();
  };
  return take_first(files.size(), file_at, demands).has_value();
}

void Reduction::remove_from(const char* list, const sim::Halving::Order& order) {
  for (sim::Halving halving(length_of(file(), list), order);;) {
    // Everything that is left to try if no chunk can be removed, with the state of the search at each chunk.
    std::vector<sim::Halving> states;
    std::vector<sim::Halving::Chunk> chunks;
    for (; const std::optional<sim::Halving::Chunk> chunk = halving.chunk(); halving.kept()) {
      if (std::ranges::find(chunks, *chunk) != chunks.end()) continue;
      states.push_back(halving);
      chunks.push_back(*chunk);
    }
    const std::optional<std::size_t> taken =
        take_first(chunks.size(), [&](std::size_t i) { return without(list, chunks[i]); });
    if (!taken) return;
    halving = states[*taken];
    halving.removed(length_of(file(), list));
  }
}

Json Reduction::without(const char* list, sim::Halving::Chunk chunk) const {
  Json fewer = file();
  Json& items = fewer[list];
  items.erase(items.begin() + static_cast<std::ptrdiff_t>(chunk.begin),
              items.begin() + static_cast<std::ptrdiff_t>(chunk.end));
  if (!items.empty()) return fewer;
  // A deadline could be missed for work that was never requested.
  if (task_.recorded.eventual && std::string_view(list) == "workload") return nullptr;
  fewer.erase(list);
  return fewer;
}

/// Every result needs this test, so cheap runs continue when the budget is used up, until the time limit.
void Reduction::try_other_seeds() {
  const bool affords_few = runs_are_slow() || recorded().failure.death == hang;
  const std::uint64_t count =
      affords_few ? 3 : std::clamp<std::uint64_t>(budget().events() / 8 / (current_.events() + 1), 10, 100);
  Candidate::Seeds& others = current_.others;
  for (std::uint64_t seed = 1; others.tried < count && !budget().is_out_of_time(); ++seed) {
    if (runs_are_slow() && (others.failing < others.tried || budget().is_used_up())) return;
    if (runs_are_costly() && others.failing < others.tried) return;
    if (seed == current_.seed) continue;
    ++others.tried;
    if (task_.acceptance.failure_in(file(), seed, limits())) ++others.failing;
    if (task_.acceptance.needs_mutants() && task_.acceptance.failure_in(without_mutants(file()), seed, limits()))
      ++others.failing_without_mutants;
  }
}

void Reduction::offer_current() {
  // A result that needs no test already wins over one with more actions.
  if (has_good_result() && current_.actions() > few_steps) return;
  if (current_.others.tried == 0 && !is_quiet(file())) try_other_seeds();
  offer(current_);
}

void Reduction::offer(Candidate candidate) {
  if (is_list_of_steps(candidate.file) && candidate.actions() < fewest_steps_) {
    fewest_steps_ = candidate.actions();
    new_steps_ = candidate;
  }
  if (candidate.is_within(input_) && (!best_ || is_better(candidate, *best_)) &&
      task_.acceptance.is_regression_test(candidate))
    best_ = std::move(candidate);
}

}  // namespace orrery::tools
