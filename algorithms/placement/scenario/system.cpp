// A directory, nodes, operators; what scenarios may ask of them, and what they are measured by.
#include "algorithms/placement/system.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include <fmt/format.h>

#include "algorithms/placement/invariants/claims.hpp"
#include "algorithms/placement/mutants/mutants.hpp"
#include "algorithms/placement/protocol/directory.hpp"
#include "algorithms/placement/scenario/key_sample.hpp"
#include "algorithms/process/remarks.hpp"
#include "algorithms/process/ring_shown.hpp"

namespace orrery::placement {

namespace {

template <HolderRole role>
bool has_role(const FaceBox& box) {
  const auto* face = box.get<HolderFace>();
  return face != nullptr && face->role == role;
}

/// The option that sets the size of the algorithm's ring or table, if it has one.
const char* size_option(Algorithm algorithm) {
  if (algorithm == Algorithm::ring) return "vnodes";
  if (algorithm == Algorithm::cassandra) return "num_tokens";
  return algorithm == Algorithm::maglev ? "table_size" : "algorithm";
}

Parts bind(const SystemSetup& setup) {
  auto config = std::make_shared<Config>();
  config->options = read_options<Options>(option_specs(), setup.options);
  check_options(config->options);
  if (!setup.options.contains("keys")) config->options.keys = default_sample(config->options, setup);
  config->mutants = Mutants<Mutant>(setup.mutants);
  config->servers = setup.servers;
  config->spares = setup.added_called("spares");
  config->directory = setup.added_called("directory").at(0);
  for (NodeId node{}; node.value < setup.node_count(); ++node.value) {
    config->names.push_back(setup.name_of(node));
    config->zones.push_back(setup.zone_of(node));
    const auto options = read_options<Options>(option_specs(), setup.options_of(node));
    check_options(options);
    config->weights.push_back(options.weight);
  }
  // What the algorithm refuses is said now, at the option that it is about, and not when the world begins.
  std::vector<std::pair<NodeId, Ratio>> members;
  for (const NodeId node : config->servers) members.emplace_back(node, config->weights[node.value]);
  try {
    (void)config->make(members, 0);
  } catch (const hashing::PlacementError& error) {
    throw OptionError(size_option(config->options.algorithm), error.what());
  }

  Parts parts;
  const std::shared_ptr<const Config> shared = config;
  parts.server = [](NodeId) { return std::make_unique<Holder>(); };
  parts.added = [shared](NodeId node) -> std::unique_ptr<Process> {
    if (node == shared->directory) return std::make_unique<Directory>(shared);
    return std::make_unique<Holder>();
  };
  parts.client = [shared](NodeId) { return std::make_unique<Operator>(shared); };
  parts.judges = [shared] {
    std::vector<std::unique_ptr<Judge>> judges;
    judges.push_back(make_judge(shared));
    return judges;
  };
  if (const std::string warning = sample_warning(config->options, setup); !warning.empty())
    parts.remark = [warning](const WorldView&, Remarks& remarks) { remarks.warnings.push_back(warning); };
  return parts;
}

[[gnu::cold]] std::vector<MeasureSpec> measures() {
  using Kind = MeasureSpec::Kind;
  return {
      titled("moved keys", {"hashing.moved", "keys moved by membership changes, counting each replica", Kind::total,
                            &type_of<KeysMoved>(), "moved"}),
      titled("keys moved needlessly",
             {"hashing.moved_elsewhere",
              "keys that moved neither to the joining node nor from the departing node, counting each replica",
              Kind::total, &type_of<KeysMoved>(), "elsewhere"}),
      titled("fraction of keys moved",
             {"hashing.moved_share", "for each change, the fraction of all copies of keys that are new on their nodes",
              Kind::value, &type_of<KeysMoved>(), "share"}),
      titled("ideal fraction moved",
             {"hashing.fair_share",
              "for each change, the fraction that must move if the load is as even as replicas and zones allow",
              Kind::value, &type_of<KeysMoved>(), "fair_share"}),
      titled("peak-to-mean load ratio",
             {"hashing.load_max_over_mean", "the most copies of keys on any node, divided by the mean", Kind::value,
              &type_of<KeysPlaced>(), "max_over_mean"}),
      titled("peak load over the fair share",
             {"hashing.load_max_over_fair", "the largest ratio of a node's copies of keys to its fair share by weight",
              Kind::value, &type_of<KeysPlaced>(), "max_over_fair"}),
      titled("lowest load over the fair share",
             {"hashing.load_min_over_fair", "the smallest ratio of a node's copies of keys to its fair share by weight",
              Kind::value, &type_of<KeysPlaced>(), "min_over_fair"}),
      titled("refused changes", {"hashing.refused", "membership changes that the algorithm does not support",
                                 Kind::count, &type_of<ChangeRefused>()}),
  };
}

std::string silent(const Message&) { return {}; }

FactMeaning meaning_of_move(const Message& m) {
  const auto& keys = *m.as<KeysMoved>();
  const std::string moved = keys.replicas == 1 ? (keys.moved == 1 ? "1 key moves" : "{moved} keys move")
                                               : (keys.moved == 1 ? "1 copy moves" : "{moved} copies move");
  return FactMeaning::decision(keys.elsewhere == 0 ? moved : moved + ", {elsewhere} of them needlessly");
}

[[gnu::cold]] System make_system() {
  System system;
  system.showing = &placement::showing;
  system.name = "placement";
  system.about =
      "consistent hashing of keys to nodes: which keys move when nodes join and leave, and how even the load is";
  system.options.assign(option_specs().begin(), option_specs().end());
  system.servers = {process_spec<Holder>()};
  system.clients = {process_spec<Operator>()};
  system.added = {
      {"directory", "tracks which node holds which key", "", 1, 1, {process_spec<Directory>()}, {}},
      {"spares",
       "nodes that become members only through a `join` operation",
       "spare",
       0,
       1000,
       {process_spec<Holder>()},
       {}},
  };
  system.roles = {{"outside", RoleStyle::idle, "holds no keys", has_role<HolderRole::outside>},
                  {"holder", RoleStyle::active, "a member", has_role<HolderRole::holder>}};
  system.messages = {
      {&type_of<Order>(), 0, false, [](const Message& m) { return hashing::command_text(m.as<Order>()->command); },
       "an operator asks the directory for a membership change"},
      {&type_of<Carried>(), 0, true,
       [](const Message& m) { return std::string(m.as<Carried>()->refused.empty() ? "done" : "refused"); },
       "the directory confirms a membership change, or says why it refused it",
       [](const Message& m) { return !m.as<Carried>()->refused.empty(); }},
      {&type_of<Share>(), 1, false, [](const Message& m) { return fmt::format("holds {} keys", m.as<Share>()->keys); },
       "the directory tells a node its new share of the keys"},
  };
  system.facts = {
      {&type_of<KeysPlaced>(), "all keys have been placed", silent},
      {&type_of<KeysMoved>(), "the keys that a membership change moved",
       [](const Message& m) {
         const auto& keys = *m.as<KeysMoved>();
         return fmt::format("{} {} move", keys.moved, keys.replicas == 1 ? "keys" : "copies");
       },
       meaning_of_move},
      {&type_of<ChangeRefused>(), "a membership change that the algorithm does not support",
       [](const Message& m) { return "refused: " + m.as<ChangeRefused>()->why; },
       FactMeaning::harm("the change is refused: {why}")},
      {&type_of<RingShown>(), "the state of the ring, for diagrams", silent,
       [](const Message& m) {
         return m.as<RingShown>()->change.empty() ? FactMeaning() : FactMeaning::decision("{change}");
       }},
  };
  system.client_timers = {"retry"};
  system.records = hashing::command_types();
  system.records.push_back(&type_of<Done>());
  for (const Type* type : directory_records()) system.records.push_back(type);
  BundleSpec bundle{"hashing", {}};
  for (const ClaimInfo& info : claim_infos()) bundle.claims.emplace_back(info.name);
  system.main_claims = {"hashing.owners_are_members"};
  system.situations = {{.property = "hashing.owners_are_members",
                        .fact = &type_of<KeysMoved>(),
                        .missing = "the members never changed",
                        .remedy = "let a node join or leave",
                        .only_if_named = true}};
  system.main_measures = {"hashing.load_max_over_fair", "hashing.load_min_over_fair", "hashing.moved_share",
                          "hashing.fair_share", "hashing.moved_elsewhere"};
  system.bundles = {std::move(bundle)};
  system.mutants = mutant_specs();
  system.operations = hashing::operations();
  system.shows_change = [](const Message& shown) {
    const auto* keys = shown.as<KeysMoved>();
    return keys != nullptr && (keys->moved > 0 || keys->fair_share != Ratio{});
  };
  std::ranges::find(system.added, "spares", &AddedNodes::name)->can_join = true;
  system.workloads = {hashing::membership_workload()};
  system.measures = measures();
  system.default_nodes = 4;
  system.space = {.groups = {{"nodes", 2, 10}, {"spares", 0, 3}},
                  .loads = {{.kind = "membership", .clients_max = 2, .operations_max = 40}},
                  .limitations = {{"algorithm=mod", "", "hashing.monotone hashing.moved_share",
                                   "hash mod n moves most keys whenever n changes"}}};
  system.bind = bind;
  return system;
}

}  // namespace

const System& system() {
  static const System the_system = make_system();
  return the_system;
}

const Showing& showing() {
  static const Showing the_showing = [] {
    Showing showing;
    showing.ring = RingSpec{
        &type_of<RingShown>(),
        {"hashing.monotone", "hashing.first_point", "hashing.balance", "hashing.cap", "hashing.replicas_distinct"}};
    return showing;
  }();
  return the_showing;
}

}  // namespace orrery::placement
