// The passes that record a run as steps. Each works on the steps in two ways, and offers the shorter result.
#include <array>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "sim/world/pending_events.hpp"
#include "tools/engine/shrink/attempt.hpp"
#include "tools/engine/shrink/fault_model.hpp"
#include "tools/engine/shrink/passes.hpp"

namespace orrery::tools {
namespace {

using sim::ReplayStep;

/// Each approach gives its own list of steps, and the shorter one is used. For 16 bugs in Raft, no other approach
/// (steps before nodes, lowered numbers with the first steps first, and so on) beat these two.
struct Way {
  bool backwards = false;  ///< tries the last steps first
  bool lower = false;      ///< first lowers the system's numeric options to their minimums
};
constexpr std::array<Way, 2> ways{{{false, false}, {true, true}}};

ReplayStep run_past(Duration within) {
  ReplayStep run;
  run.kind = ReplayStep::Kind::run;
  run.span = sim::beyond(within);
  return run;
}

sim::ReplayCast cast_of(const Recorded& recorded) {
  sim::ReplayCast cast;
  cast.servers = servers_of(recorded.plan);
  for (const sim::NodeSetup& node : recorded.plan.nodes) cast.added += node.group.empty() ? 0U : 1U;
  cast.clients = static_cast<std::uint32_t>(recorded.plan.nodes.size()) - cast.first_client();
  for (const auto& act : recorded.acts) cast.acts.push_back(act.nodes);
  return cast;
}

std::vector<Start> starts_of(const Recorded& recorded) {
  std::vector<std::vector<ReplayStep>> lists;
  if (recorded.eventual) {
    lists.emplace_back(recorded.steps.begin(),
                       recorded.steps.begin() + static_cast<std::ptrdiff_t>(recorded.until_quiet));
    lists.push_back(recorded.steps);
    for (auto& list : lists) list.push_back(run_past(recorded.within));
  } else {
    lists.push_back(recorded.steps);
  }
  // A crash loses a random part of the unsynced data. Also try keeping all of it.
  for (std::size_t i = 0, count = lists.size(); i < count; ++i) {
    std::vector<ReplayStep> kept = lists[i];
    for (ReplayStep& step : kept)
      if (step.kind == ReplayStep::Kind::crash && step.lose == sim::Lose::unsynced) step.lose = sim::Lose::nothing;
    lists.push_back(std::move(kept));
  }
  std::vector<Start> starts;
  for (const Draft::Keep keep : {Draft::Keep::system, Draft::Keep::everything})
    for (const auto& list : lists) starts.push_back({keep, list, cast_of(recorded)});
  return starts;
}

/// First verify only at the end, which is fast. If that ends in a different failure, verify each step.
constexpr std::array cares{Attempt::Care::at_the_end, Attempt::Care::at_each_step};

Draft draft_of(const Task& task, const Start& start) {
  const Recorded& recorded = task.recorded;
  return {recorded.document,      recorded.plan,      task.request.seed, recorded.acts,
          recorded.failure.claim, recorded.operation, start.keep};
}

/// Lowers each number that does not affect the failure.
void lower_counts(Draft& draft, const Task& task, const Start& start) {
  for (const std::string& count : draft.counts()) {
    Draft lowered = draft;
    lowered.lower(count);
    if (Attempt(task, start, lowered).reproduces()) draft = std::move(lowered);
  }
}

/// The rank and the candidate of a finished attempt; null if its file does not fail.
Json result_of(const Attempt& attempt) {
  const std::optional<Candidate> candidate = attempt.candidate();
  return candidate ? Json::array({Json(attempt.rank()), json_of(candidate)}) : Json();
}

bool is_better_result(const Json& a, const Json& b) {
  return !a.is_null() && (b.is_null() || a[0].get<Rank>() < b[0].get<Rank>());
}

/// Removes and merges steps.
Json shortened_by(const Way& way, const Task& task, const Start& start) {
  Draft draft = draft_of(task, start);
  if (way.lower) lower_counts(draft, task, start);
  for (const Attempt::Care care : cares) {
    Attempt attempt(task, start, draft, care);
    if (!attempt.reproduces() || !attempt.shorten(way.backwards)) continue;
    return result_of(attempt);
  }
  return nullptr;
}

/// Searches for other lists near the start, and minimizes each. The search continues from the best one so far.
Json searched_by(const Way& way, const Task& task, const Start& first) {
  constexpr std::uint64_t rounds = 12;
  constexpr std::uint64_t misses_in_a_row = 3;
  Draft draft = draft_of(task, first);
  for (const std::string& count : way.lower ? draft.counts() : std::vector<std::string>()) draft.lower(count);
  Start start = first;
  Json best;
  for (std::uint64_t round = 0, misses = 0; round < rounds && misses < misses_in_a_row; ++round) {
    if (task.out_of_time() || (!best.is_null() && best[0].get<Rank>().front() <= few_steps)) break;
    Attempt attempt(task, start, draft, Attempt::Care::at_each_step);
    const bool is_hit = attempt.search(round) && attempt.shorten(way.backwards);
    misses = is_hit ? 0 : misses + 1;
    if (Json found = is_hit ? result_of(attempt) : Json(); is_better_result(found, best)) {
      best = std::move(found);
      start = attempt.progress(start.keep);
    }
  }
  return best;
}

using Method = Json (*)(const Way&, const Task&, const Start&);

/// Applies the method in each way. Returns nullopt if replaying the recorded steps does not reproduce the failure.
std::optional<Candidate> shortest_steps(const Task& task, Method method) {
  for (const Start& start : starts_of(task.recorded)) {
    if (task.out_of_time()) break;
    if (!Attempt(task, start, draft_of(task, start)).reproduces()) continue;
    Json best;
    const auto take = [&](std::size_t, Json result) {
      if (is_better_result(result, best)) best = std::move(result);
      return false;
    };
    task.acceptance.budget().run_in_order({.count = ways.size(),
                                           .are_long = true,
                                           .work = [&](std::size_t way) { return method(ways.at(way), task, start); },
                                           .take = take,
                                           .is_over = [&] { return task.acceptance.budget().is_out_of_time(); }});
    if (!best.is_null()) return read_candidate(std::move(best[1]));
  }
  return std::nullopt;
}

void offer_steps(Reduction& reduction, const Recorded& recorded, const ShrinkRequest& request, Method method) {
  const Task& outer = reduction.task();
  if (has_fixed_faults(outer.recorded)) return;
  std::optional<Candidate> steps = shortest_steps({recorded, request, outer.acceptance, outer.out_of_time}, method);
  if (!steps && !reduction.is_over() && !recorded.failure.claim.empty()) {
    Recorded alone = recorded;
    alone.document = with_one_check(recorded.document, recorded.failure.claim);
    steps = shortest_steps({alone, request, outer.acceptance, outer.out_of_time}, method);
  }
  if (steps) reduction.offer(*std::move(steps));
}

/// Records the candidate's run, and applies the method to its steps.
void offer_steps_of(Reduction& reduction, const Candidate& candidate, Method method) {
  const Task& task = reduction.task();
  Json file = candidate.file;
  file["seed"] = candidate.seed;
  const std::vector<scenario::Scenario> small =
      scenario::load_scenarios("small.json", file.dump(), std::span(&task.recorded.plan.system, 1));
  ShrinkRequest again = task.request;
  again.scenario = &small.front();
  again.seed = candidate.seed;
  again.strategy = {};
  again.mutations.clear();
  again.picks.reset();
  offer_steps(reduction, record(again, reduction.budget()), again, method);
}

}  // namespace

void pass::original_as_steps(Reduction& reduction) {
  offer_steps(reduction, reduction.recorded(), reduction.task().request, shortened_by);
}

void pass::current_as_steps(Reduction& reduction) {
  if (reduction.is_over() || reduction.file() == reduction.tried_as_steps) return;
  reduction.tried_as_steps = reduction.file();
  offer_steps_of(reduction, reduction.current(), shortened_by);
}

void pass::search_steps(Reduction& reduction) {
  if (reduction.is_over()) return;
  if (const std::optional<Candidate> steps = reduction.take_new_steps()) offer_steps_of(reduction, *steps, searched_by);
}

}  // namespace orrery::tools
