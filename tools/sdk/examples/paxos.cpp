// Single-decree Paxos (Lamport, "Paxos Made Simple", section 2.2). The planted bug: a proposer adopts the value of the
// last promise that has one, and not that of the highest ballot.
#include <doctest/doctest.h>
#include <orrery/test.hpp>
using namespace std::chrono_literals;
using orrery::Node, orrery::Received, orrery::Task;

struct Prepare {
  int ballot;
  ORRERY_DESCRIBE(Prepare, ballot);
};
struct Accept {
  int ballot, value;
  ORRERY_DESCRIBE(Accept, ballot, value);
};
struct Promise {
  std::optional<Accept> accepted;
  ORRERY_DESCRIBE(Promise, accepted);
};
struct Accepted {
  ORRERY_DESCRIBE(Accepted);
};
struct Chosen {
  int value;
  ORRERY_DESCRIBE(Chosen, value);
};

struct Acceptor {
  int promised = 0;
  std::optional<Accept> accepted;
  ORRERY_DESCRIBE(Acceptor, promised, accepted);
  using Messages = orrery::Handles<Prepare, Accept>;

  void on_start(Node& node) {
    for (const Acceptor& saved : node.recovered<Acceptor>()) *this = saved;
  }
  void on(Node& node, const Received<Prepare>& prepare) {
    if (prepare->ballot <= promised) return;  // also stops a restarted proposer from using a ballot twice
    promised = prepare->ballot;
    save(node);
    node.reply(prepare, Promise{accepted});
  }
  void on(Node& node, const Received<Accept>& accept) {
    if (accept->ballot < promised) return;
    promised = accept->ballot;
    accepted = *accept;
    save(node);
    node.reply(accept, Accepted{});
  }
  void save(Node& node) const {
    node.append(*this);
    node.sync_before_sending();
  }
};

Task<> proposer(Node& node, bool bug) {
  const auto& acceptors = node.group("acceptor");
  const int proposers = static_cast<int>(node.group("proposer").size());
  for (int ballot = 1 + node.index();; ballot += proposers) {
    const auto promises = co_await node.call_quorum<Promise>(acceptors, Prepare{ballot}, 20ms);
    if (promises.empty()) continue;
    Accept highest{0, 100 + node.index()};
    for (const auto& promise : promises)
      if (promise->accepted && (bug || promise->accepted->ballot > highest.ballot)) highest = *promise->accepted;
    const auto accepts = co_await node.call_quorum<Accepted>(acceptors, Accept{ballot, highest.value}, 20ms);
    if (accepts.empty()) continue;
    node.observe(Chosen{highest.value});
    co_return;
  }
}

orrery::Test paxos_test(bool bug) {
  orrery::Test test("paxos");
  test.nodes("acceptor", 3, Acceptor{}).nodes("proposer", 3, [bug](Node& node) { return proposer(node, bug); });
  test.duration(300ms);
  test.always("agreement", [](Chosen chosen, std::set<int>& values) {
    values.insert(chosen.value);
    return values.size() == 1;
  });
  return test;
}

TEST_CASE("Paxos chooses one value") { CHECK(paxos_test(false).fuzz()); }

TEST_CASE("ignoring the ballots chooses two") {
  CHECK(paxos_test(true).fuzz({.seeds = 20'000}).violated == "agreement");
}
