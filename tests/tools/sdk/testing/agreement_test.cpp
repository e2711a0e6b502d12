// Compares the model checker with the fuzzer on generated tests. Whatever some seed observes within the bounds, the
// model checker observes too, or else it says that it has only sampled. The variable ORRERY_GENERATED_SYSTEMS sets how
// many tests there are.
#include <set>

#include "sim/run/run.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/sdk/testing/support.hpp"
#include "tools/engine/explore/exploration.hpp"
#include "tools/sdk/testing/definition.hpp"

namespace orrery::testing::agreement {
namespace {

std::set<int> observed;  // by all worlds

template <int kind>
struct Order {
  ORRERY_DESCRIBE(Order);
};

struct Tally {
  int sum = 0;
  ORRERY_DESCRIBE(Tally, sum);
  using Messages = Handles<Ask, Order<1>, Order<2>>;
  void on(Node& node, const Received<Ask>& ask) { node.reply(ask, Answer{sum}); }
  template <int kind>
  void on(Node& node, const Received<Order<kind>>&) {
    node.observe(Seen{sum = 3 * sum + kind});
  }
};

/// Does one thing that `choice` selects, and returns what the node learned from it. From 8 on, that cannot be
/// enumerated.
Task<std::int64_t> act(Node& node, std::uint64_t choice) {
  const NodeId tally = node.id("tally");
  if (choice == 0) {
    const auto answer = co_await node.call<Answer>(tally, Ask{}, 8ms);
    co_return answer ? answer->value : -1;
  }
  if (choice == 1) {
    const auto greeting = co_await node.receive<Ask>(6ms);
    co_return greeting ? 1 : 0;
  }
  if (choice == 2) node.send(node.peers().front(), Ask{});
  if (choice == 3) co_await node.persist(Ask{});
  for (int i = 0; choice == 4 && i < 9; ++i) node.append(Ask{});
  if (choice == 5) node.random(2) == 0 ? node.send(tally, Order<1>()) : node.send(tally, Order<2>());
  if (choice == 6) co_await node.sleep(5ms);
  if (choice == 7) co_return node.random(10) / 3;
  if (choice == 8) co_return node.random(100) / 40;
  if (choice == 9) co_return node.now() > 7ms ? 1 : 0;
  if (choice == 10) node.set_timer(9ms, Ask{});
  co_return 0;
}

Task<> program(Node& node, std::uint64_t seed) {
  std::uint64_t memory = mix(mix(seed, node.id().value), node.recovered<Ask>().size());
  for (int i = 0; i < 3 - node.index(); ++i) {
    const std::int64_t learned = co_await act(node, memory % (seed % 2 == 0 ? 8 : 11));
    memory = mix(memory, static_cast<std::uint64_t>(learned));
  }
  node.observe(Seen{static_cast<int>(memory % 1'000'000)});
}

/// Collects what a run observes until it exceeds the bounds.
class WithinBounds final : public sim::Observer {
 public:
  WithinBounds(explore::Costs most, std::set<int>& values) : most_(most), values_(values) {}
  void on_event(const sim::World&, const sim::Event& event) override {
    if (event.kind == EventKind::timer) spend(explore::Cost::timers);
  }
  void on_send(const sim::World&, sim::SendId send, sim::Link, const Message&, sim::SendId copy_of) override {
    if (send != copy_of) spend(explore::Cost::duplicates);
  }
  void on_status(const sim::World&, NodeId, sim::Status status, std::string_view) override {
    if (status == sim::Status::crashed) spend(explore::Cost::crashes);
  }
  void on_fact(const sim::World&, NodeId, const Message& fact) override {
    if (used_.is_within(most_)) values_.insert(fact.as<Seen>()->value);
  }

 private:
  void spend(explore::Cost cost) {
    if (used_.is_within(most_)) used_ = used_.with_one_more(cost);
  }
  explore::Costs most_;
  explore::Costs used_;
  std::set<int>& values_;
};

/// Returns whether the model checker gave a proof.
bool compare(std::uint64_t seed) {
  CAPTURE(seed);
  Test test("generated");
  test.nodes("peer", 2, [seed](Node& node) { return program(node, seed); }).node("tally", Tally{}).duration(40ms);
  const bool is_unordered = seed % 5 != 0;  // with these faults on FIFO links, explore() gives no proof
  test.faults(
      {.duplicates = is_unordered, .loss = is_unordered, .partitions = is_unordered, .reordering = is_unordered});
  test.always("any", [](Seen seen) { return observed.insert(seen.value), true; });
  test.scenario(fmt::format(R"({{"explore": {{"timers": 2, "crashes": {:d}, "duplicates": {:d}}}}})", seed % 3 == 0,
                            seed % 7 == 1));
  const System system = detail::system_of(detail::TestDefinition::of(test));
  const scenario::Scenario scenario =
      scenario::load_scenarios("generated.json", detail::scenario_of(detail::TestDefinition::of(test)),
                               std::array{&system})
          .front();

  observed.clear();
  const tools::SearchStart start = tools::start_of(scenario, {});
  const tools::Exploration result = tools::explore_from(start, {.samples = false});
  REQUIRE(result.end != tools::Exploration::End::found);
  if (result.counts.checkers.sampled.any()) return false;
  const std::set<int> explored = observed;

  std::set<int> fuzzed;
  for (std::uint64_t run = 1; run <= 30; ++run) {
    WithinBounds observer(start.budget.most, fuzzed);
    static_cast<void>(sim::run(scenario::plan_of(scenario, seed * 100 + run), seed * 100 + run, &observer));
  }
  CHECK(std::ranges::includes(explored, fuzzed));
  return true;
}

TEST_CASE("on generated tests, a proof covers all that the fuzzer observes within its bounds" * tier::slow()) {
  const char* const wanted = std::getenv("ORRERY_GENERATED_SYSTEMS");
  const std::uint64_t count = wanted == nullptr ? 40 : std::stoull(wanted);
  std::uint64_t proofs = 0;
  for (std::uint64_t seed = 0; seed < count; ++seed) proofs += compare(seed) ? 1U : 0U;
  MESSAGE(proofs, " proofs for ", count, " tests");
  CHECK(2 * proofs >= count);
}

}  // namespace
}  // namespace orrery::testing::agreement
