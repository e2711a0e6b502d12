// Compares the model checker with a search that merges no states, on generated coroutines that talk to each other and
// to a handler class. The variable ORRERY_GENERATED_SYSTEMS sets how many.
#include "tests/support/tiers.hpp"
#include "tests/tools/sdk/testing/support.hpp"
#include "tools/dev/bench/plain_search.hpp"
#include "tools/engine/explore/exploration.hpp"
#include "tools/engine/explore/found_run.hpp"
#include "tools/sdk/testing/definition.hpp"

namespace orrery::testing::generated {
namespace {

using End = tools::Exploration::End;

std::set<std::uint64_t> observed;  // by all worlds
std::optional<std::uint64_t> forbidden;

/// Does one thing that `choice` selects, and returns what the node learned from it.
Task<std::int64_t> act(Node& node, std::uint64_t choice) {
  const Ask ask{static_cast<int>(choice / 8 % 2)};
  const std::vector<NodeId> others{node.peers().front(), node.id("adder")};
  if (choice % 8 <= 1) {
    const auto answer = co_await node.call<Answer>(others[choice % 8], ask, 2ms);
    co_return answer ? answer->value : -1;
  }
  if (choice % 8 == 2) {
    const auto first = co_await node.call_quorum<Answer>(others, ask, 3ms, 1);
    co_return first.empty() ? 9 : first.front().from.value;
  }
  if (choice % 8 <= 4) {
    const auto asked = co_await node.receive<Ask>(1ms);
    if (asked) node.reply(asked, Answer{ask.value});
    co_return asked ? node.random(2) : node.now().count();
  }
  if (choice % 8 == 5) co_await node.persist(ask);
  if (choice % 8 == 6) co_await node.sleep(1ms);
  if (choice % 8 == 7) node.spawn(echo(node));
  co_return 0;
}

/// Most of its memory is a local variable, which the model checker cannot see.
Task<> program(Node& node, std::uint64_t seed, std::uint64_t& shown) {
  std::uint64_t memory = mix(seed, node.id().value);
  for (const Ask& record : node.recovered<Ask>()) memory = mix(memory, static_cast<std::uint64_t>(record.value));
  for (int i = 0; i < 2; ++i) {
    const std::int64_t learned = co_await act(node, memory);
    memory = mix(memory, static_cast<std::uint64_t>(learned));
    shown = memory % 3;
  }
  node.observe(Seen{static_cast<int>(memory % 1000)});
}

struct Adder {
  int sum = 0;
  ORRERY_DESCRIBE(Adder, sum);
  using Messages = Handles<Ask>;
  void on(Node& node, const Received<Ask>& ask) { node.reply(ask, Answer{sum += ask->value}); }
};

bool is_allowed(Seen seen, std::uint64_t& memory) {
  memory = mix(memory, static_cast<std::uint64_t>(seen.value));
  observed.insert(memory);
  return memory != forbidden;
}

bool are_states_allowed(const Cluster& cluster) {
  std::uint64_t all = 0;
  for (const std::uint64_t& shown : cluster.states<std::uint64_t>()) all = mix(all, shown);
  for (const Adder& adder : cluster.states<Adder>()) all = mix(all, static_cast<std::uint64_t>(adder.sum));
  return is_allowed({}, all);
}

/// Returns false if the system has too many runs for the oracle, or observes nothing after its boot.
bool compare(std::uint64_t seed) {
  CAPTURE(seed);
  Test test("generated");
  test.nodes("peer", 2, [seed](Node& node, std::uint64_t& shown) { return program(node, seed, shown); })
      .node("adder", Adder{});
  test.scenario(fmt::format(R"({{"explore": {{"timers": {}, "crashes": {:d}, "duplicates": {:d}}}}})", 1 + seed % 2,
                            seed % 3 == 0, seed % 7 == 1));
  if (seed % 5 < 2)
    test.always("allowed", are_states_allowed);
  else if (seed % 5 == 2)
    test.always("allowed", [](Seen, const Cluster& cluster) { return are_states_allowed(cluster); });
  else if (seed % 5 == 3)
    test.always("allowed", is_allowed);
  else
    test.always("allowed", [memory = std::uint64_t{0}](Seen seen) mutable { return is_allowed(seen, memory); });
  const System system = detail::system_of(detail::TestDefinition::of(test));
  const std::string text = detail::scenario_of(detail::TestDefinition::of(test));
  forbidden.reset();
  observed.clear();
  const tools::SearchStart start =
      tools::start_of(scenario::load_scenarios("generated.json", text, std::array{&system}).front(), {});

  const std::set<std::uint64_t> at_boot = observed;
  if (!bench::search_every_run(start.world, start.budget, false, 5'000).exhausted || observed == at_boot) return false;
  const std::set<std::uint64_t> reachable = observed;
  for (tools::SearchLimits mode : {tools::SearchLimits{},
                                   {.reduces = false},
                                   {.order = explore::Order::depth},
                                   {.order = explore::Order::novelty}}) {
    mode.samples = false;  // the plain search lets no time pass between events
    observed = at_boot;
    forbidden.reset();
    CHECK(tools::explore_from(start, mode).end == End::exhausted);
    CHECK(observed == reachable);
    forbidden = *std::ranges::find_if(reachable, [&](std::uint64_t each) { return !at_boot.contains(each); });
    const tools::Exploration result = tools::explore_from(start, mode);
    REQUIRE(result.end == End::found);
    CHECK(tools::found_run(start, result.acts, "generated").claim == "generated.allowed");
  }
  return true;
}

TEST_CASE("on generated coroutines, every mode sees what a plain search sees, and counterexamples replay" *
          tier::slow()) {
  const char* const wanted = std::getenv("ORRERY_GENERATED_SYSTEMS");
  std::uint64_t seed = 0;
  for (std::uint64_t left = wanted == nullptr ? 40 : std::stoull(wanted); left > 0; ++seed)
    if (compare(seed)) --left;
}

}  // namespace
}  // namespace orrery::testing::generated
