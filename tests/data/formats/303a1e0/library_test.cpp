// Uses all that <orrery/test.hpp> declared at commit 303a1e0. Later versions must compile and pass this file unchanged.
// The members of Node are covered by ../0640210/library_test.cpp. No check depends on the wording of a report.
#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <filesystem>
#include <sstream>
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <orrery/test.hpp>

namespace kept {

using namespace std::chrono_literals;
using orrery::Cluster, orrery::Doubt, orrery::DoubtKind, orrery::ExploreLimits, orrery::Faults, orrery::FuzzLimits;
using orrery::Node, orrery::Report, orrery::Task, orrery::Test;
using std::filesystem::is_regular_file;
using Verdict = Report::Verdict;
namespace spec = orrery::spec;

struct Point {
  int x;
  char label[2];
};
ORRERY_DESCRIBE_FOREIGN(Point, x, label);

struct Want {
  ORRERY_DESCRIBE(Want);
};
struct Ticket {
  std::size_t number = 0;
  ORRERY_DESCRIBE(Ticket, number);
};
struct Sample {
  Point point{1, {'a', 'b'}};
  double weight = 0.5;
  std::byte flags{3};
  ORRERY_DESCRIBE(Sample, point, weight, flags);
};

/// Without `syncs`, the server replies before its log is durable, and so repeats a ticket after a crash.
Test tickets(bool syncs) {
  Test test("tickets");
  test.node("server", [syncs](Node& node) -> Task<> {
    for (auto last = node.recovered<Ticket>().size();;) {
      const auto request = co_await node.receive<Want>();
      node.append(Ticket{++last});
      if (syncs) co_await node.sync();
      node.reply(request, Ticket{last});
    }
  });
  test.nodes("client", 2, [](Node& node) -> Task<> {
    const auto ticket = co_await node.call<Ticket>(node.id("server"), Want{}, 100ms);
    if (ticket) node.observe(*ticket);
  });
  return test.always("unique", [](Ticket ticket, std::vector<std::size_t>& seen) {
    seen.push_back(ticket.number);
    return std::ranges::count(seen, ticket.number) == 1;
  });
}

Task<> sampler(Node& node) {
  for (int i = 0; i < 10; ++i) {
    node.observe(Sample{});
    co_await node.sleep(20ms);
  }
}

/// A test without faults, whose invariant holds.
Test samples() {
  Test test("samples");
  test.faults(Faults::none()).duration(200ms).node("a", sampler);
  return test.always("unchanged", [](const Sample& sample) { return sample == Sample{}; });
}

int run_command(const Test& test, std::vector<std::string> words) {
  words.insert(words.begin(), "library_test");
  std::vector<char*> arguments;
  for (std::string& word : words) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  return test.main(static_cast<int>(words.size()), arguments.data());
}

std::array<bool, 8> kinds_in(const Faults& faults) {
  return {faults.clock_errors, faults.crashes,    faults.delays, faults.duplicates,
          faults.loss,         faults.partitions, faults.pauses, faults.reordering};
}

TEST_CASE("options and their defaults") {
  const Faults defaults;
  const Faults all{.clock_errors = true,
                   .crashes = true,
                   .delays = true,
                   .duplicates = true,
                   .loss = true,
                   .partitions = true,
                   .pauses = true,
                   .reordering = true,
                   .reliable = {"client1"},
                   .crash_stop = {"client2"},
                   .max_down = 2};
  CHECK(kinds_in(defaults) == kinds_in(all));
  CHECK((defaults.reliable.empty() && defaults.crash_stop.empty() && !defaults.max_down));
  CHECK(kinds_in(Faults::none()) == std::array<bool, 8>{});
  CHECK(tickets(true).faults(all).fuzz({.seeds = 10}));
  const FuzzLimits fuzz;
  CHECK((fuzz.seeds == 1000 && fuzz.first_seed == 1 && fuzz.shrink_time == 20s));
  const ExploreLimits explore;
  CHECK((explore.crashes == 0 && !explore.depth && explore.duplicates == 0 && explore.timers == 4 &&
         explore.wall_time == 60s));
  const Report report;
  CHECK((!report && report.verdict == Verdict::undecided && report.evidence.empty() && report.doubts.empty()));
}

TEST_CASE("a strict pass has evidence and no doubts") {
  const Report report =
      samples().scenario(R"({"faults+": [{"at": "50ms", "crash": "a", "for": "10ms"}]})").strict().fuzz({.seeds = 2});
  CHECK((report.passed && report.verdict == Verdict::passed && !report.evidence.empty() && report.doubts.empty()));
}

TEST_CASE("a doubt fails only a strict test, and can be dismissed") {
  // The node sends nothing that could be dropped.
  Test test = samples().scenario(R"({"faults+": [{"drop": "all->all", "for": "10ms"}]})");
  const Report report = Test(test).strict().fuzz({.seeds = 2});
  CHECK((!report.passed && report.verdict == Verdict::undecided && report.violated.empty()));
  const auto doubt = std::ranges::find(report.doubts, "unchecked.fault", &Doubt::name);
  REQUIRE(doubt != report.doubts.end());
  CHECK((doubt->kind == DoubtKind::unexercised && !doubt->reason.empty() && !doubt->remedy.empty()));
  CHECK(test.strict().dismiss("unchecked.fault").dismiss("evidence.faults").fuzz({.seeds = 2}).verdict ==
        Verdict::passed);

  CHECK(samples().fuzz({.seeds = 2}));
  for (const DoubtKind kind :
       {DoubtKind::suspicion, DoubtKind::unfinished, DoubtKind::unexercised, DoubtKind::no_evidence}) {
    const Doubt own{.name = "name", .kind = kind, .reason = "reason", .remedy = "remedy"};
    CHECK(own.kind == kind);
  }
}

TEST_CASE("a late start, liveness and reachability") {
  Test test = samples().starts_late("a", 50ms, 60ms);
  test.always("late", [](const Sample&, const Cluster& cluster) { return cluster.now() >= 50ms; });
  test.eventually(
      "sampled", 1s, [](const Sample&, bool& done) { done = true; }, [](bool& done) { return done; });
  test.sometimes("heavy", [](const Sample& sample) { return sample.weight > 0; });
  CHECK(test.run());
  CHECK(test.fuzz({.seeds = 2}));
}

TEST_CASE("an assertion of doctest in a node fails the run") {
  const auto asserts = [](Node& node) -> Task<> {
    CHECK(node.index() == 1);
    co_return;
  };
  CHECK(samples().node("b", asserts).run().verdict == Verdict::violated);
}

TEST_CASE("linearizability") {
  const auto reading = [](int value) {
    return samples().node("client", [value](Node& node) -> Task<> {
      node.invoke(orrery::Call::write, "x", 1);
      node.complete();
      co_await node.sleep(1ms);
      node.invoke(orrery::Call::read, "x");
      node.complete(value);
    });
  };
  CHECK(reading(1).linearizable().run());
  CHECK(reading(2).linearizable("register").run().violated == "linearizable");
}

/// One node observes these records in order.
template <class Record>
Report check_records(const std::string& specification, const std::vector<Record>& records) {
  const auto reporter = [records](Node& node) -> Task<> {
    for (const Record& record : records) {
      node.observe(record);
      co_await node.sleep(1ms);
    }
  };
  return Test("records").faults(Faults::none()).duration(100ms).node("n1", reporter).conforms_to(specification).run();
}

TEST_CASE("Raft records") {
  using enum spec::RaftRole;
  std::vector<spec::RaftRecord> records{
      {.role = learner, .term = 0, .id = "1", .voters = {{"1"}}, .old_voters = std::vector<std::string>()},
      {.role = follower},
      {.role = precandidate},
      {.role = candidate, .term = 1, .vote = "1"},
      {.role = leader, .from = 1, .entries = {spec::RaftEntry{.term = 1, .id = "put x 1"}}},
      {.role = leader, .commit = 1, .applied = 1, .digest = "x=1", .match = {{"2", 0}}, .next = {{"2", 1}}},
      {.role = leader, .base = 1, .base_term = 1}};
  CHECK(check_records("raft", records));
  records.push_back({.role = follower, .term = 0});
  records.push_back({.role = shutdown});
  CHECK(check_records("raft", records).violated == "raft.monotonic_term");
}

TEST_CASE("lock records") {
  using enum spec::LockState;
  std::vector<spec::LockRecord> records{
      {.state = waiting},
      {.state = granted, .name = "lock", .client = "n1", .token = 2, .lease = 1s, .permits = 1},
      {.state = held, .token = 2, .lease = 900ms},
      {.state = written, .token = 2},
      {.state = released},
      {.state = freed, .client = "n1"}};
  CHECK(check_records("lock", records));
  records.push_back({.state = written, .token = 1});
  CHECK(check_records("lock", records).violated == "lock.resource_never_goes_back");
}

TEST_CASE("ring records") {
  const orrery::Ratio one{1'000'000'000};
  std::vector<spec::RingRecord> records{{.members = {{"a", one}},
                                         .owners = {{"k", "a"}},
                                         .balance = one,
                                         .points = {{spec::RingPoint{.position = 9, .member = "a"}}},
                                         .positions = {{"k", 3}},
                                         .bits = 8}};
  CHECK(check_records("ring", records));
  records.push_back({.members = {{"b", one}}});
  CHECK(check_records("ring", records).violated == "ring.owners_are_members");
}

TEST_CASE("a failure is reported and saved") {
  const Report report = tickets(false).fuzz({.seeds = 5000, .first_seed = 1, .shrink_time = 5s});
  CHECK((!report && !report.passed && report.verdict == Verdict::violated && report.violated == "unique"));
  CHECK((is_regular_file(report.file) && is_regular_file(report.diagram)));
  REQUIRE(report.seed);
  std::ostringstream printed;
  printed << report;
  CHECK((!report.text.empty() && printed.str() == report.text));
}

TEST_CASE("model checking") {
  const ExploreLimits limits{.crashes = 1, .depth = 8, .duplicates = 0, .timers = 0, .wall_time = 300s};
  const Report right = tickets(true).explore(limits);
  CHECK((right.passed && right.states > 1));
  CHECK(tickets(false).explore(limits).violated == "unique");
}

TEST_CASE("the kept failure is rechecked") {
  CHECK(tickets(false).recheck("library/failure.json").verdict == Verdict::violated);
  CHECK(tickets(true).recheck("library/failure.json").verdict == Verdict::passed);
}

TEST_CASE("main replays the kept failure") {
  CHECK(run_command(tickets(false), {"run", "library/failure.json", "--json"}) == 0);
}

}  // namespace kept
