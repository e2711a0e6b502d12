// Strategies: whatever makes a run, it can be made again; pct and guided find what they are for, and neither accuses a
// correct Raft. And the swarm: rare paths are armed by the seed, and a run without them is the run it always was.
#include "sim/search/strategy.hpp"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/membership/system_swim.hpp"
#include "algorithms/raft/system.hpp"
#include "sim/scenario/load.hpp"
#include "sim/search/coverage.hpp"
#include "sim/search/pct.hpp"
#include "tests/support/sanitized.hpp"
#include "tests/support/tiers.hpp"

namespace orrery::scenario::strategy_test {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

sim::Plan plan_from(const std::string& text) {
  const System* const system = &raft::system();
  return load("strategy.json", text, std::span(&system, 1)).front();
}

/// A second of three servers that elect a leader, lose it and elect another; then calm.
sim::Plan election(const std::string& more = "") {
  return plan_from(R"json({
    "name": "election", "duration": "2s", "calm": "1s",
    "system": {"kind": "raft", "nodes": 3, "election_timeout": "50ms..100ms", "heartbeat": "20ms"},
    "network": {"latency": "1ms..20ms"},
    "workload": [{"id": "kv", "kind": "kv", "clients": 1, "rate": "20/s"}],
    "faults": [{"id": "crash", "every": "exp(200ms)", "crash": "leader", "for": "exp(100ms)"}],
    "check": ["raft", {"id": "two", "sometimes": "count(leader) == 2"}])json" +
                   more + "}");
}

sim::Attempted attempt(sim::StrategyKind kind, const sim::Plan& plan, const sim::Attempt& of) {
  return sim::run_attempt({kind}, plan, of);
}

/// Notes when events come and where the clock then stands.
class Clockwatcher final : public sim::Observer {
 public:
  void on_event(const sim::World& world, const sim::Event& event) override {
    went_back = went_back || world.now() < last;
    last = world.now();
    kinds.push_back(event.kind);
  }
  void on_fault(const sim::World& world, const FaultNote& note) override {
    faults.emplace_back(world.now(), note.start);
  }
  Duration last{};
  bool went_back = false;
  std::vector<EventKind> kinds;
  std::vector<std::pair<Duration, bool>> faults;
};

TEST_CASE("a run of pct is made again from its seed, and takes another order than time's") {
  const sim::Plan plan = election();
  std::set<std::string> digests;
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    const sim::Attempted once = attempt(sim::StrategyKind::pct, plan, {seed, {}});
    const sim::Attempted again = attempt(sim::StrategyKind::pct, plan, {seed, {}});
    CHECK(once.result.digest == again.result.digest);
    CHECK(once.result.digest != sim::run(plan, seed).digest);
    CHECK(once.result.outcome == sim::RunOutcome::pass);
    digests.insert(to_string(once.result.digest));
  }
  CHECK(digests.size() == 10);
}

TEST_CASE("pct says n, k and d, and what chance that is") {
  const sim::Plan plan = election();
  const sim::Attempted run = attempt(sim::StrategyKind::pct, plan, {1, {}});
  REQUIRE(run.pct);
  CHECK(run.pct->depth == 3);
  CHECK(run.pct->chains > 6);
  CHECK(run.pct->steps > 50);
  const double bound = 1 / (static_cast<double>(run.pct->chains) * static_cast<double>(run.pct->steps) *
                            static_cast<double>(run.pct->steps));
  CHECK(run.pct->bound == doctest::Approx(bound));
}

TEST_CASE("under pct the clock never goes back, and faults come when the seed says") {
  const sim::Plan plan = election();
  std::size_t faults = 0;
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    Clockwatcher watcher;
    (void)sim::run_attempt({sim::StrategyKind::pct}, plan, {seed, {}}, {}, &watcher);
    CHECK(!watcher.went_back);
    CHECK(watcher.last <= plan.duration);
    faults += watcher.faults.size();
    for (const auto& [at, start] : watcher.faults)
      if (start) CHECK(at <= plan.duration - plan.calm);
  }
  CHECK(faults > 0);
}

TEST_CASE("pct passes nothing over for longer than its window") {
  const sim::Plan plan = election();
  sim::World world = sim::make_world(plan, 3);
  sim::Pct pct({3, 3, 200, milliseconds(100)});
  while (world.now() < milliseconds(900)) {
    const auto pending = world.pending();
    REQUIRE(!pending.empty());
    const auto chosen = pct.choose(world, seconds(1));
    if (!chosen) break;
    const auto event =
        std::find_if(pending.begin(), pending.end(), [&](const sim::PendingEvent& each) { return each.id == *chosen; });
    REQUIRE(event != pending.end());
    CHECK(std::max(event->at, world.now()) <= std::max(pending.front().at + milliseconds(100), world.now()));
    world.step(*chosen);
  }
  CHECK(world.events() > 50);
}

TEST_CASE("under pct a node's timers fire as they are due, as an event loop takes them" * tier::components()) {
  const System* const system = &membership::swim_system();
  const sim::Plan plan =
      load("strategy.json", R"json({"name": "timers", "duration": "5s", "calm": "1s", "budget": "none",
      "system": {"kind": "swim", "nodes": 3, "period": "100ms", "ping_timeout": "40ms"}, "check": ["swim"],
      "faults": [{"every": "1s", "isolate": "n1", "for": "100ms"}]})json",
           std::span(&system, 1))
          .front();
  std::size_t beside = 0;  // timers that fired while another of the node was near
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    sim::World world = sim::make_world(plan, seed);
    sim::Pct pct({seed, 3, 200, milliseconds(100)});
    while (const auto chosen = pct.choose(world, seconds(2))) {
      const auto pending = world.pending();
      const auto event = std::find_if(pending.begin(), pending.end(),
                                      [&](const sim::PendingEvent& each) { return each.id == *chosen; });
      REQUIRE(event != pending.end());
      const auto rival = [&](const sim::PendingEvent& each) {
        return each.kind == EventKind::timer && each.node == event->node && each.id != event->id;
      };
      if (event->kind == EventKind::timer) {
        CHECK(std::none_of(pending.begin(), event, rival));
        beside += std::any_of(event, pending.end(), rival) ? 1U : 0U;
      }
      world.step(*chosen);
    }
  }
  CHECK(beside > 10);
}

TEST_CASE("under pct what waited during a pause is not overtaken by what was overdue at its end" * tier::components()) {
  const System* const system = &membership::swim_system();
  const sim::Plan plan =
      load("strategy.json", R"json({"name": "pauses", "duration": "4s", "calm": "1s", "budget": "none",
      "system": {"kind": "swim", "nodes": 3, "period": "100ms", "ping_timeout": "40ms"}, "check": ["!defaults", "swim.asks_helpers"],
      "faults": [{"every": "150ms", "pause": "1 of servers", "for": "60ms..140ms"}]})json",
           std::span(&system, 1))
          .front();
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    const sim::RunResult result = attempt(sim::StrategyKind::pct, plan, {seed, {}}).result;
    CHECK_MESSAGE(!result.violation, "seed ", seed);
  }
}

TEST_CASE("a find of guided is made again from the picks of its faults") {
  const sim::Plan plan = election();
  const sim::Attempt changed{5, {{0, 0x4000'0000U, 77}, {sim::Mutation::all_faults, 0x9000'0000U, 8}}};
  const sim::Attempted found = attempt(sim::StrategyKind::guided, plan, changed);
  CHECK(found.result.digest != sim::run(plan, 5).digest);
  const sim::FaultPicks picks = sim::picks_of(plan, changed);
  CHECK(!picks.picks.empty());
  for (const auto& [key, answer] : picks.picks) CHECK(picks.sites.contains(key.first));
  CHECK(sim::run_picks(plan, picks).digest == found.result.digest);
}

TEST_CASE("a reroll leaves everything before its time alone") {
  const sim::Plan plan = election();
  const sim::Attempt changed{5, {{sim::Mutation::all_faults, 0x8000'0000U, 99}}};
  sim::RunLimits half;
  half.until_time = milliseconds(499);
  CHECK(sim::run_attempt({sim::StrategyKind::guided}, plan, changed, half).result.digest ==
        sim::run(plan, 5, nullptr, half).digest);
  CHECK(attempt(sim::StrategyKind::guided, plan, changed).result.digest != sim::run(plan, 5).digest);
}

TEST_CASE("guided keeps what came to something new, and its generations depend on nothing but that") {
  const sim::Plan plan = election();
  const auto seed_of = [](std::uint64_t n) { return n + 1; };
  sim::Guided one(seed_of);
  sim::Guided other(seed_of);
  bool mutated = false;
  for (int generation = 0; generation < 3; ++generation) {
    const std::vector<sim::Attempt> attempts = one.next_generation();
    REQUIRE(attempts.size() == sim::Guided::generation_size);
    CHECK(attempts == other.next_generation());
    for (const sim::Attempt& each : attempts) {
      mutated = mutated || !each.mutations.empty();
      const std::vector<std::uint64_t> features = attempt(sim::StrategyKind::guided, plan, each).features;
      CHECK(!features.empty());
      CHECK(std::is_sorted(features.begin(), features.end()));
      // Of what was seen before nothing depends on being told again: so a journal need not keep it.
      const std::vector<std::uint64_t> fresh = one.learn(each, features);
      CHECK(other.learn(each, fresh) == fresh);
    }
    CHECK(one.corpus() == other.corpus());
  }
  CHECK(mutated);
  CHECK(one.corpus() > 1);
  CHECK(one.corpus() < 3 * sim::Guided::generation_size);  // much comes to nothing new
}

TEST_CASE("what can't be run by a strategy is said") {
  const sim::Plan plan = election();
  for (const sim::StrategyKind kind : {sim::StrategyKind::random, sim::StrategyKind::pct, sim::StrategyKind::guided})
    CHECK(sim::objection({kind}, plan).empty());
  sim::Plan quiet = plan;
  quiet.quiet = true;
  CHECK(!sim::objection({sim::StrategyKind::pct}, quiet).empty());
  sim::Plan faultless = plan;
  faultless.faults.clear();
  CHECK(!sim::objection({sim::StrategyKind::guided}, faultless).empty());
  CHECK(sim::objection({sim::StrategyKind::pct}, faultless).empty());
  const sim::Plan stepwise = plan_from(R"({"name": "steps", "pace": "steps", "system": {"kind": "raft", "nodes": 3},
    "duration": "1s", "steps": [{"fire": "election n1"}]})");
  CHECK(!sim::objection({sim::StrategyKind::pct}, stepwise).empty());
}

TEST_CASE("rare paths: off is the run without them, by name they are taken, by seed they differ from run to run") {
  const sim::Plan plain = election();
  CHECK(plain.system_setup.rare_paths == 0);
  CHECK(sim::run(election(R"(, "rare_paths": "off")"), 3).digest == sim::run(plain, 3).digest);
  CHECK(sim::run(election(R"(, "rare_paths": [])"), 3).digest == sim::run(plain, 3).digest);
  for (const RarePath& path : raft::system().rare_paths) {
    CAPTURE(path.site.name);
    const sim::Plan armed = election(R"(, "rare_paths": [")" + std::string(path.site.name) + "\"]");
    bool differs = false;
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
      const sim::RunResult result = sim::run(armed, seed);
      CHECK(result.outcome == sim::RunOutcome::pass);
      differs = differs || result.digest != sim::run(plain, seed).digest;
    }
    CHECK(differs);
  }
  const System* const system = &raft::system();
  const Scenario swarm = load_scenarios("swarm.json", R"({"name": "x", "duration": "1s", "rare_paths": "seed",
    "system": {"kind": "raft", "nodes": 3}})",
                                        std::span(&system, 1))
                             .front();
  CHECK(swarm.varies);
  std::set<std::uint64_t> armed;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) armed.insert(plan_of(swarm, seed).system_setup.rare_paths);
  CHECK(armed.size() > 10);
}

std::optional<std::string> read_scenario(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  if (!file) return std::nullopt;
  return std::string(std::istreambuf_iterator<char>(file), {});
}

/// Counts the servers that are down or paused at once.
class Casualties final : public sim::Observer {
 public:
  void on_status(const sim::World& world, NodeId, sim::Status, std::string_view) override {
    std::uint32_t broken = 0;
    const auto& servers = world.setup().system_setup.servers;
    for (const NodeId node : servers)
      if (world.node(node).boot > 0 && world.node(node).status != sim::Status::up) ++broken;
    most = std::max(most, broken);
    beyond = beyond || broken > (servers.size() - 1) / 2;
  }
  std::uint32_t most = 0;
  bool beyond = false;  ///< of a minority
};

TEST_CASE(
    "within its budget the swarm never breaks more than a minority at once; without one it does, and owes no "
    "progress") {
  const System* const system = &raft::system();
  const auto swarm = [&](const std::string& file) {
    return load_scenarios(file, *read_scenario(file), std::span(&system, 1), read_scenario).front();
  };
  const Scenario bounded = swarm("scenarios/raft/chaos.json");
  const Scenario unbounded = swarm("scenarios/raft/chaos-unbounded.json");
  std::uint32_t most = 0;
  bool beyond = false;
  // Of the eight, seed 2 shows all of it.
  for (std::uint64_t seed = sanitized ? 2 : 1; seed <= (sanitized ? 2 : 8); ++seed) {
    CAPTURE(seed);
    Casualties within;
    const sim::Plan plan = plan_of(bounded, seed);
    const sim::RunResult result = sim::run(plan, seed, &within);
    CHECK(result.outcome == sim::RunOutcome::pass);
    CHECK(!within.beyond);
    most = std::max(most, within.most);
    Casualties without;
    const sim::RunResult free = sim::run(plan_of(unbounded, seed), seed, &without);
    CHECK(free.outcome == sim::RunOutcome::pass);
    beyond = beyond || without.beyond;
    for (const sim::ClaimReport& claim : free.claims)
      if (claim.info.kind == ClaimKind::eventually) CHECK(!claim.holds);  // nobody asked
  }
  CHECK(most > 0);
  CHECK(beyond);
}

/// As a plan made by hand is.
void unbind(sim::Nodes& nodes) {
  for (sim::Term& term : nodes.terms) {
    term.meaning = {};
    for (sim::Nodes& member : term.members) unbind(member);
  }
}

TEST_CASE("names that are bound mean what they mean unbound") {
  const char* const conditions[] = {"count(leader & servers) == 1", "[n1, n2] is some & !n3", "count([n1, !some]) >= 2",
                                    "count(clients) == 1", "count(!servers) == 1"};
  for (const char* const text : conditions) {
    CAPTURE(text);
    const std::string check = R"(, "groups": {"some": ["n1", "n2"]}, "check": ["raft", {"id": "it", "sometimes": ")" +
                              std::string(text) + "\"}]";
    const std::string base = R"json({"name": "e", "duration": "2s", "system": {"kind": "raft", "nodes": 3},
      "workload": [{"id": "kv", "kind": "kv", "clients": 1, "rate": "20/s"}])json" +
                             check + "}";
    const sim::Plan bound = plan_from(base);
    sim::Plan loose = bound;
    for (sim::WrittenClaim& claim : loose.written_claims)
      for (sim::Conjunction& all_of : claim.condition.any_of)
        for (sim::ConditionLiteral& literal : all_of) {
          if (auto* is = std::get_if<sim::IsAtom>(&literal.atom)) {
            unbind(is->left);
            unbind(is->right);
          }
          if (auto* comparison = std::get_if<sim::ComparisonAtom>(&literal.atom))
            unbind(std::get<sim::CountOf>(comparison->left).nodes);
        }
    const sim::RunResult a = sim::run(bound, 4);
    const sim::RunResult b = sim::run(loose, 4);
    CHECK(a.digest == b.digest);
    CHECK(a.claims.back().holds);
    CHECK(b.claims.back().holds);
    CHECK(a.claims.back().checks == b.claims.back().checks);
  }
}

}  // namespace
}  // namespace orrery::scenario::strategy_test
