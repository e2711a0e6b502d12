// Nodes that listen to each other; there are no clients to serve.
#include "algorithms/membership/system_heartbeats.hpp"

#include <memory>
#include <utility>

#include <fmt/format.h>

#include "algorithms/membership/invariants/heartbeat_claims.hpp"
#include "algorithms/membership/invariants/work.hpp"
#include "algorithms/membership/mutants/heartbeat_mutants.hpp"
#include "algorithms/membership/protocol/heartbeat_messages.hpp"
#include "algorithms/membership/protocol/heartbeat_options.hpp"
#include "algorithms/membership/protocol/watcher.hpp"
#include "algorithms/membership/reference/reference_judge.hpp"

namespace orrery::membership {

namespace {

bool is_watcher(const FaceBox& box) { return box.get<WatcherFace>() != nullptr; }
bool doubts_anybody(const FaceBox& box) {
  const auto* face = box.get<WatcherFace>();
  return face != nullptr && face->suspects > 0;
}
bool doubts(const WorldView& world, NodeId node, const RoleOf& of) {
  const auto* watcher = world.process(node).as<Watcher>();
  return watcher != nullptr && watcher->suspects(of.node);
}

/// Heartbeats ask for nothing, so a client has nothing to do.
struct IdleFace {
  bool idle = true;
  ORRERY_DESCRIBE_AS("Idle", IdleFace, idle);
};
struct IdleState {
  bool idle = true;
  ORRERY_DESCRIBE(IdleState, idle);
};
class Idle final : public ProcessOf<Idle, WatcherWire> {
 public:
  void on_start(Context&, const Durable&) override {}
  void on_timer(Context&, TimerId) override {}
  void on_durable(Context&, Lsn) override {}
  void on(Context&, NodeId, const Heartbeat&) {}
  [[nodiscard]] IdleFace face() const { return {}; }
  IdleState state;
};

Parts bind_heartbeats(const SystemSetup& setup) {
  auto config = std::make_shared<HeartbeatConfig>();
  for (const NodeId node : setup.servers) {
    OptionValues values = setup.options_of(node);
    values.erase("preset");  // all nodes share it
    values.insert(setup.options.begin(), setup.options.end());
    check_options(config->options.emplace_back(read_options<HeartbeatOptions>(heartbeat_option_specs(), values)));
  }
  config->rules = watcher_rules_with(setup.mutants);
  config->servers = setup.servers;
  config->node_count = static_cast<std::uint32_t>(setup.servers.size());

  Parts parts;
  const std::shared_ptr<const HeartbeatConfig> shared = config;
  parts.server = [shared](NodeId) { return std::make_unique<Watcher>(shared); };
  parts.client = [](NodeId) { return std::make_unique<Idle>(); };
  parts.judges = [shared, budget = heartbeat_budget(shared)] {
    std::vector<std::unique_ptr<Judge>> judges;
    judges.push_back(make_heartbeat_judge(shared));
    judges.push_back(make_heartbeat_reference_judge(shared));
    judges.push_back(make_budget_checker(budget));
    return judges;
  };
  return parts;
}

[[gnu::cold]] std::vector<MeasureSpec> heartbeat_measures() {
  using Kind = MeasureSpec::Kind;
  return {
      titled("time to detect a crash", {.name = "heartbeats.detection",
                                        .about = "time from a crash until the first node suspects the crashed node",
                                        .kind = Kind::delay,
                                        .fact = &type_of<PeerSuspected>(),
                                        .subject = "subject",
                                        .releases = {&type_of<PeerTrusted>()}}),
      titled("all suspicions", {.name = "heartbeats.suspicions",
                                .about = "how often a node suspected another, also one that was down, paused or slow",
                                .kind = Kind::count,
                                .fact = &type_of<PeerSuspected>()}),
      titled("false suspicions", {.name = "heartbeats.mistakes",
                                  .about = "how often a node suspected a healthy node",
                                  .kind = Kind::count,
                                  .fact = &type_of<PeerSuspected>(),
                                  .subject = "subject",
                                  .whose = MeasureSpec::Subject::well}),
      titled("suspicion duration", {.name = "heartbeats.suspicion_duration",
                                    .about = "duration of each suspicion that ended",
                                    .kind = Kind::value,
                                    .fact = &type_of<PeerTrusted>(),
                                    .field = "suspected"}),
      titled("silence before a suspicion", {.name = "heartbeats.silence",
                                            .about = "how long a node had been silent when it was suspected",
                                            .kind = Kind::value,
                                            .fact = &type_of<PeerSuspected>(),
                                            .field = "silence"}),
  };
}

[[gnu::cold]] System make_heartbeats_system() {
  System system;
  system.showing = &heartbeats_showing;
  system.name = "heartbeats";
  system.about = "nodes that exchange heartbeats and detect crashes with one of four failure detectors";
  system.options.assign(heartbeat_option_specs().begin(), heartbeat_option_specs().end());
  system.servers = {process_spec<Watcher>()};
  system.clients = {process_spec<Idle>()};
  system.roles = {
      {"watcher", RoleStyle::idle, "monitors the heartbeats of the other nodes", is_watcher},
      {"suspected", RoleStyle::contending, "suspected(N): a node that suspects N", doubts_anybody, RoleArgument::node,
       doubts},
  };
  system.messages = {{&type_of<Heartbeat>(), 0, false,
                      [](const Message& m) { return fmt::format("heartbeat {}", m.as<Heartbeat>()->sequence); },
                      "a node's periodic signal to the others that it is alive"}};
  system.facts = {
      {&type_of<Listens>(), "a node starts to monitor the others", [](const Message&) { return std::string(); }},
      {&type_of<PeerSuspected>(), "a node suspects another", [](const Message&) { return std::string("suspects"); },
       FactMeaning::decision("{@} suspects {subject}")},
      {&type_of<PeerTrusted>(), "a suspicion ends", [](const Message&) { return std::string("trusts again"); },
       FactMeaning::decision("{@} no longer suspects {subject}")},
  };
  system.timers = {"beat", "judge"};
  system.records = {&type_of<Life>()};
  BundleSpec bundle{"heartbeats", {}};
  for (const ClaimInfo& info : heartbeat_claim_infos()) bundle.claims.emplace_back(info.name);
  for (const ClaimInfo& info : heartbeat_rule_infos()) bundle.claims.emplace_back(info.name);
  bundle.claims.emplace_back(heartbeat_work_claim.name);
  system.main_claims = {"heartbeats.accuracy"};
  system.main_measures = {"heartbeats.detection", "heartbeats.mistakes", "heartbeats.suspicions",
                          "heartbeats.suspicion_duration"};
  system.bundles = {std::move(bundle), reference_bundle(heartbeat_rule_infos())};
  system.mutants = heartbeat_mutant_specs();
  system.measures = heartbeat_measures();
  system.default_nodes = 3;
  system.space = {
      .groups = {{"nodes", 2, 6}}, .expendable = {{"servers"}}, .latency_max = std::chrono::milliseconds(100)};
  system.bind = bind_heartbeats;
  return system;
}

}  // namespace

const Showing& heartbeats_showing() {
  static const Showing the_showing = [] {
    Showing showing;
    showing.intervals = {
        {"suspects", false, &type_of<PeerSuspected>(), {&type_of<PeerTrusted>()}, "subject", "", true}};
    return showing;
  }();
  return the_showing;
}

const System& heartbeats_system() {
  static const System the_system = make_heartbeats_system();
  return the_system;
}

}  // namespace orrery::membership
