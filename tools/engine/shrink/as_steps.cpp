// The passes that record a run as steps. Each works on the steps in two ways, and offers the shorter result.
#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "sim/shrink/grouped_acts.hpp"
#include "sim/world/pending_events.hpp"
#include "tools/engine/shrink/attempt.hpp"
#include "tools/engine/shrink/fault_model.hpp"
#include "tools/engine/shrink/passes.hpp"

namespace orrery::tools {
namespace {

/// Each approach gives its own list of steps, and the shorter one is used. For 16 bugs in Raft, no other approach
/// (steps before nodes, lowered numbers with the first steps first, and so on) beat these two.
struct Way {
  bool backwards = false;  ///< tries the last steps first
  bool lower = false;      ///< first lowers the system's numeric options to their minimums
};
constexpr std::array<Way, 2> ways{{{false, false}, {true, true}}};

/// One way to repeat the recorded run as acts. The first that reproduces the failure is minimized.
struct Variant {
  Draft::Keep keep{};
  bool keeps_unsynced = false;  ///< a crash loses a random part of the unsynced data; here it loses nothing
  bool ends_at_quiet = false;   ///< for a liveness failure: a `run` replaces all that happened after the faults
};

/// A variant with its acts.
struct Start {
  Draft::Keep keep{};
  sim::Counterexample run;
};

bool loses_unsynced(const explore::Act& act) {
  return act.is(explore::Move::Kind::crash) && act.lose == sim::Lose::unsynced;
}

std::vector<Variant> variants_of(const Recorded& recorded) {
  std::vector<Variant> variants;
  for (const Draft::Keep keep : {Draft::Keep::system, Draft::Keep::everything, Draft::Keep::buggify})
    for (const bool keeps_unsynced : {false, true}) {
      if (keep == Draft::Keep::buggify && !has_buggify_points(recorded.plan)) continue;
      if (keeps_unsynced && std::ranges::none_of(recorded.acts, loses_unsynced)) continue;
      if (recorded.eventual) variants.push_back({keep, keeps_unsynced, true});
      variants.push_back({keep, keeps_unsynced, false});
    }
  return variants;
}

/// A step can override a default choice but not a seeded one, so a run has either its seed or its recorded choices.
Start start_of(const Recorded& recorded, const Variant& variant) {
  sim::ReplaySetup setup{.servers = servers_of(recorded.plan), .is_seeded = variant.keep != Draft::Keep::buggify};
  for (const sim::NodeSetup& node : recorded.plan.nodes) setup.added += node.group.empty() ? 0U : 1U;
  setup.clients = static_cast<std::uint32_t>(recorded.plan.nodes.size()) - setup.first_client();
  for (const auto& action : recorded.actions) setup.targets.push_back(action.targets);
  sim::Acts acts;
  for (explore::Act act :
       std::span(recorded.acts).first(variant.ends_at_quiet ? recorded.until_quiet : recorded.acts.size())) {
    if (setup.is_seeded) act.picks.clear();
    if (variant.keeps_unsynced && loses_unsynced(act)) act.lose = sim::Lose::nothing;
    if (!act.is(explore::Move::Kind::boot) || !act.picks.empty()) acts.push_back(std::move(act));
  }
  if (recorded.eventual) acts.push_back(sim::run_for(sim::beyond(recorded.within)));
  return {variant.keep, {std::move(setup), std::move(acts)}};
}

/// The first `head` acts after the boots, and the last `tail` acts right after them. In between, all nodes come up and
/// finish what they were doing.
sim::Counterexample without_middle(const sim::Counterexample& run, std::size_t head, std::size_t tail) {
  const std::span<const explore::Act> acts = run.acts;
  const auto first = acts.first(sim::boots_in(acts).size() + head);
  sim::Counterexample ends{run.setup, {first.begin(), first.end()}};
  for (const NodeId node : run.setup.all().members()) ends.acts.push_back({{explore::Move::Kind::restart, node}});
  ends.acts.push_back(sim::settle_among(run.setup.all()));
  const auto end_of = [](std::span<const explore::Act> part) {
    return part.empty() ? Duration(0) : std::ranges::max_element(part, {}, &explore::Act::at)->at;
  };
  const Duration cut = end_of(acts.first(acts.size() - tail)) - end_of(first);
  for (const explore::Act& act : acts.last(tail)) ends.acts.emplace_back(act).at = std::max(act.at - cut, Duration(0));
  return ends;
}

/// The start, or only its ends if it is long and they suffice; nullopt if it does not reproduce the failure. Unlike a
/// cut in the scenario, this keeps the order of the last events, however rare that is.
std::optional<Start> failing_part_of(Start start, const Task& task) {
  constexpr std::size_t shortest_end = 250;
  const auto fails = [&](const sim::Counterexample& run) {
    return !task.out_of_time() && Attempt(task, Draft(task.recorded, start.keep)).start_from(run);
  };
  const std::size_t length = start.run.acts.size();
  for (std::size_t tail = shortest_end; length > long_run_events && tail <= length / 3; tail *= 2)
    for (const std::size_t head : {std::size_t{0}, shortest_end, 4 * shortest_end})
      if (sim::Counterexample ends = without_middle(start.run, head, tail); fails(ends))
        return Start{start.keep, std::move(ends)};
  return fails(start.run) ? std::optional(std::move(start)) : std::nullopt;
}

/// First verify only at the end, which is fast. If that ends in a different failure, verify each step.
constexpr std::array cares{Attempt::Care::at_the_end, Attempt::Care::at_each_step};

/// Only a short list is worth finishing after its part of the budget is used up. A few more replays of a long one could
/// leave nothing for the other passes.
bool is_too_late_for(const Start& start, const Task& task) {
  constexpr std::size_t short_list = 1'000;
  return start.run.acts.size() > short_list && task.out_of_time();
}

/// Lowers each number that does not affect the failure.
void lower_counts(Draft& draft, const Task& task, const Start& start) {
  for (const std::string& count : draft.counts()) {
    if (is_too_late_for(start, task)) return;
    Draft lowered = draft;
    lowered.lower(count);
    if (Attempt(task, lowered).start_from(start.run)) draft = std::move(lowered);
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
  Draft draft(task.recorded, start.keep);
  if (way.lower) lower_counts(draft, task, start);
  for (const Attempt::Care care : cares) {
    if (is_too_late_for(start, task)) break;
    Attempt attempt(task, draft, care);
    if (!attempt.start_from(start.run) || !attempt.shorten(way.backwards)) continue;
    return result_of(attempt);
  }
  return nullptr;
}

/// Searches for other lists near the start, and minimizes each. The search continues from the best one so far.
Json searched_by(const Way& way, const Task& task, const Start& start) {
  constexpr std::uint64_t rounds = 12;
  constexpr std::uint64_t misses_in_a_row = 3;
  Draft draft(task.recorded, start.keep);
  for (const std::string& count : way.lower ? draft.counts() : std::vector<std::string>()) draft.lower(count);
  sim::Counterexample near = start.run;
  Json best;
  for (std::uint64_t round = 0, misses = 0; round < rounds && misses < misses_in_a_row; ++round) {
    if (task.out_of_time() || (!best.is_null() && best[0].get<Rank>().front() <= few_steps)) break;
    Attempt attempt(task, draft, Attempt::Care::at_each_step);
    const bool is_hit = attempt.start_near(near, round) && attempt.shorten(way.backwards);
    misses = is_hit ? 0 : misses + 1;
    if (Json found = is_hit ? result_of(attempt) : Json(); is_better_result(found, best)) {
      best = std::move(found);
      near = attempt.run();
    }
  }
  return best;
}

using Method = Json (*)(const Way&, const Task&, const Start&);

/// Applies the method in each way. Returns nullopt if replaying the recorded steps does not reproduce the failure.
std::optional<Candidate> shortest_steps(const Task& task, Method method) {
  for (const Variant& variant : variants_of(task.recorded)) {
    if (task.out_of_time()) break;
    const std::optional<Start> start = failing_part_of(start_of(task.recorded, variant), task);
    if (!start) continue;
    Json best;
    const auto take = [&](std::size_t, Json result) {
      if (is_better_result(result, best)) best = std::move(result);
      return false;
    };
    task.acceptance.budget().run_in_order({.count = ways.size(),
                                           .are_long = true,
                                           .work = [&](std::size_t way) { return method(ways.at(way), task, *start); },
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
  const CandidateRequest again(candidate, reduction.task().request);
  offer_steps(reduction, record(again.request(), reduction.budget()), again.request(), method);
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
