// The tests behind the manual's figures on the cost of coroutines and of model checking. The first argument chooses
// one:
//
//     ./costs coroutines run --set duration=100s      one message each simulated millisecond; also `handlers`
//     ./costs greeters explore                        costs.pml is the same model for Spin
#include <orrery/main.hpp>
#include <orrery/test.hpp>

using orrery::Node, orrery::NodeId;

struct Ping {
  std::uint64_t count = 0;
  ORRERY_DESCRIBE(Ping, count);
};

orrery::Task<> player(Node& node) {
  if (node.index() == 0) node.broadcast(node.peers(), Ping{});
  for (;;) {
    const auto ping = co_await node.receive<Ping>();
    node.send(ping.from, Ping{ping->count + 1});
  }
}

struct Player final : orrery::ProcessOf<Player, std::variant<Ping>> {
  Ping state;
  void on_start(orrery::Context& context, const orrery::Durable&) override {
    if (context.self() == NodeId{0}) context.send_now({1}, Ping{});
  }
  void on(orrery::Context& context, NodeId from, const Ping& ping) { context.send_now(from, Ping{ping.count + 1}); }
};

struct Greeter {
  std::uint32_t greeted_by = 0;
  ORRERY_DESCRIBE(Greeter, greeted_by);
  using Messages = orrery::Handles<Ping>;
  void on_start(Node& node) { node.broadcast(node.peers(), Ping{}); }
  void on(Node&, const orrery::Received<Ping>& ping) { greeted_by |= 1U << ping.from.value; }
};

bool nobody_greets_itself(const orrery::Cluster& cluster) {
  return std::ranges::none_of(cluster.group("peer"), [&](NodeId peer) {
    return (cluster.state<Greeter>(peer)->greeted_by >> peer.value & 1U) != 0;
  });
}

int main(int argc, char** argv) {
  const std::string name = argc > 1 ? argv[1] : "";
  orrery::Test test(name);
  test.faults(orrery::Faults::none()).scenario(R"({"network": {"latency": "1ms", "ordered": false}})");
  if (name == "coroutines") test.nodes("peer", 2, player);
  if (name == "handlers") test.nodes("peer", 2, Player());
  if (name == "greeters") test.nodes("peer", 5, Greeter{}).always("nobody greets itself", nobody_greets_itself);
  return test.main(argc - 1, argv + 1);
}
