// Bounds that are not given are chosen at random. Crashes and duplicates are used only if the scenario's own faults
// could cause them.
#include "tools/engine/explore/rare_search.hpp"

#include <algorithm>
#include <chrono>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "sim/scenario/guarded_json.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/formatting.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/engine/explore/frozen.hpp"
#include "tools/engine/explore/rare_moments.hpp"

namespace orrery::tools {
namespace {

constexpr std::uint64_t share_by_breadth = 16;  // each of the two searches gets 1/16 of a point's states
constexpr std::uint64_t states_of_draw = 200;   // states walked with each random budget
constexpr std::uint32_t moves_of_walk = 100;

/// The scenario with its random parameters resolved for this seed.
scenario::Scenario with_seed(const scenario::Scenario& given, std::uint64_t seed) {
  scenario::LoadOptions options;
  options.set.emplace_back("seed", std::to_string(seed));
  return scenario::load_scenarios(given.file, formatted(given.document.root), std::span(&given.system, 1), {}, options)
      .at(0);
}

bool has_fault(const sim::Plan& plan, sim::Verb verb) {
  return std::ranges::any_of(plan.faults, [&](const sim::Action& fault) { return fault.verb == verb; });
}

class RareSearcher {
 public:
  RareSearcher(scenario::Scenario scenario, const StartWords& words, const SearchLimits& limits)
      : scenario_(std::move(scenario)),
        words_(words),
        limits_(limits),
        file_(scenario::parse_json(formatted(scenario::resolved(scenario_)))),
        given_(file_.value("explore", Json::object())) {
    given_.update(words.budget);
    names_operations_ = words.operations || !given_.value("ops", Json()).is_null();
  }

  RareSearch run(std::optional<explore::Order> order) {
    const RareMoments rare = rare_moments_of(scenario_.plan, scenario_.plan.duration);
    all_.events = rare.events;
    all_.run_fails = rare.fails;
    for (const RareMoment& moment : rare.moments) {
      if (!goes_on()) break;
      ++all_.moments;
      SearchStart start = start_at(moment);
      search(moment, start, order.value_or(explore::Order::breadth), order ? limits_.states : states_by_breadth());
      if (!order) walk_from(moment, start);
    }
    if (!order && !rare.moments.empty() && scenario_.plan.steps.empty() && may_duplicate()) search_with_copies(rare);
    return std::move(all_);
  }

 private:
  [[nodiscard]] bool goes_on() const {
    if (all_.found || (limits_.interrupted != nullptr && limits_.interrupted())) return false;
    return limits_.time.count() == 0 || std::chrono::steady_clock::now() - begin_ < limits_.time;
  }
  [[nodiscard]] std::uint64_t states_by_breadth() const { return limits_.states / share_by_breadth + 2; }
  [[nodiscard]] bool may_duplicate() const {
    if (const Json count = given_.value("duplicates", Json()); !count.is_null()) return count != 0;
    return scenario_.plan.network.duplicate > 0 || has_fault(scenario_.plan, sim::Verb::duplicate);
  }

  /// Reruns from the beginning if a step may be half done at that time, or if an operation may create a client.
  [[nodiscard]] SearchStart start_at(const RareMoment& moment) {
    if (scenario_.plan.steps.empty() && !names_operations_) return start_in(moment, file_, scenario_.plan);
    StartWords words = words_;
    words.at = moment.world.now();
    SearchStart start = start_of(scenario_, words);
    all_.events += start.world.events();
    return start;
  }
  [[nodiscard]] SearchStart start_in(const RareMoment& moment, const Json& file, const sim::Plan& plan) const {
    sim::World world = moment.world;
    world.freeze();
    dismiss_idle_director(plan, world);
    explore::Budget budget = budget_of(given_, world, {});
    const explore::StateEquivalence equivalence = explore::equivalence_of(world, budget, words_.exact);
    Json document = frozen_at(file, plan, moment.steps, world.now());
    return {std::move(document), plan, std::move(world), std::move(budget), equivalence, {}, {}};
  }

  /// Returns the number of states visited.
  std::uint64_t search(const RareMoment& moment, const SearchStart& start, explore::Order order, std::uint64_t states) {
    SearchLimits limits = limits_;
    limits.order = order;
    limits.states = states;
    limits.proves = false;
    if (order == explore::Order::walks) limits.depth = std::min(limits.depth, moves_of_walk);
    limits.first_walk = all_.states;
    Exploration exploration = explore_from(start, limits);
    const std::uint64_t seen = exploration.counts.states;
    all_.states += seen;
    all_.checkers.add(exploration.counts.checkers);
    all_.events += exploration.counts.events;
    if (exploration.end == Exploration::End::found)
      all_.found.emplace(RareFinding{moment.claim, start, std::move(limits), std::move(exploration)});
    return seen;
  }

  void walk_from(const RareMoment& moment, SearchStart& start) {
    const std::uint64_t states = limits_.states - std::min(limits_.states, 2 * states_by_breadth());
    for (std::uint64_t seen = 0; seen < states && goes_on();) {
      draw_budget(start, mix(scenario_.plan.seed, all_.states));
      seen += search(moment, start, explore::Order::walks, std::min(states - seen, states_of_draw));
    }
  }

  void draw_budget(SearchStart& start, std::uint64_t luck) const {
    const auto below = [&luck](std::uint64_t count) { return (luck = mix(luck, count)) % count; };
    Json budget{{"terms", 1 + below(2)}, {"timers", 2 + 2 * below(3)}, {"instant_disks", below(4) != 0}};
    budget["crashes"] = has_fault(start.plan, sim::Verb::crash) && below(4) == 0 ? 1 : 0;
    budget["duplicates"] = may_duplicate() && below(4) == 0 ? 1 : 0;
    for (const auto& [key, value] : given_.items())
      if (!value.is_null()) budget[key] = value;
    if (!names_operations_) draw_operations(start, 1 + below(8), luck);
    start.budget = budget_of(budget, start.world, std::move(start.budget.asks));
    start.equivalence = explore::equivalence_of(start.world, start.budget, words_.exact);
  }

  /// Repeats the run with duplicates that are held back until the freeze. Only the first half of its points is used,
  /// which is much cheaper.
  void search_with_copies(const RareMoments& rare) {
    if (rare.copies.empty() || !goes_on()) return;
    Json file = file_;
    file["steps"] = rare.copies;
    const sim::Plan plan =
        scenario::load(scenario_.file, formatted(scenario_.file, file.dump()), std::span(&scenario_.system, 1)).front();
    const RareMoments again = rare_moments_of(plan, rare.moments[rare.moments.size() / 2].world.now());
    all_.events += again.events;
    for (const RareMoment& moment : again.moments)
      if (goes_on()) search(moment, start_in(moment, file, plan), explore::Order::breadth, states_by_breadth());
  }

  scenario::Scenario scenario_;
  const StartWords& words_;
  const SearchLimits& limits_;
  Json file_;
  Json given_;  // the bounds that were given explicitly
  bool names_operations_ = false;
  std::chrono::steady_clock::time_point begin_ = std::chrono::steady_clock::now();
  RareSearch all_;
};

}  // namespace

RareSearch search_rare_moments(const scenario::Scenario& scenario, std::uint64_t seed, const StartWords& words,
                               const SearchLimits& limits, std::optional<explore::Order> order) {
  refuse_programs(scenario);
  try {
    return RareSearcher(with_seed(scenario, seed), words, limits).run(order);
  } catch (const NoSuchMoment& none) {
    throw BadInput(fmt::format("{}: {}", label_of(scenario.plan), none.what()));
  }
}

}  // namespace orrery::tools
