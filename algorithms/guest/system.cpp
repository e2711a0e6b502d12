// Declares the system "canonical-raft": Orrery's Raft system with the library as its server. It omits the properties
// about features that the library lacks or implements differently.
#include "algorithms/guest/system.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <utility>

#include <fmt/format.h>

#ifdef ORRERY_CANONICAL_RAFT
#include "algorithms/guest/canonical_server.hpp"
#endif
#include "algorithms/guest/canonical_words.hpp"
#include "algorithms/kv/commands.hpp"
#include "algorithms/kv/operations.hpp"
#include "algorithms/raft/claims.hpp"
#include "algorithms/raft/mutants.hpp"
#include "algorithms/raft/options.hpp"
#include "algorithms/raft/system.hpp"

namespace orrery::guest {
namespace {

constexpr std::string_view canonical_name = "canonical-raft";

constexpr std::array<std::string_view, 9> own_options{"election_timeout", "heartbeat",      "pre_vote",
                                                      "snapshot_every",   "keep_entries",   "members",
                                                      "voters_min",       "client_timeout", "client_retry"};

constexpr std::array<std::string_view, 6> left_out{
    "raft.grant_restarts_timer",   // it has one timer, and checks the clock when that fires
    "raft.waits_for_leader",       // likewise
    "raft.append_within_limits",   // it sends what it has
    "raft.monotonic_match_index",  // it forgets a server that was removed and added back
    "raft.progress",               // its leaders append no no-op, and commit only after a client request
    "raft.commands_end",           // its promotions and transfers are not visible in its log
};

/// Properties about state that versions after 0.15 do not expose.
constexpr std::array<std::string_view, 1> not_shown{"raft.next_above_match"};  // which entry a leader sends next

bool is_among(const auto& all, std::string_view name) { return std::find(all.begin(), all.end(), name) != all.end(); }

[[gnu::cold]] std::vector<OptionSpec> option_specs() {
  std::vector<OptionSpec> specs;
  for (const OptionSpec& spec : raft::system().options)
    if (is_among(own_options, spec.name)) specs.push_back(spec);
  return specs;
}

Parts bind(const SystemSetup& given) {
  SystemSetup setup = given;
  setup.options["check_quorum"] = true;  // always on in the library, as is leader stickiness
  Parts parts = raft::system().bind(setup);
  // These clients do not back off. The library logs every retry, and its bugs show while its log keeps growing.
  setup.switch_on(std::to_underlying(raft::Mutant::retry_storm));
  parts.client = raft::system().bind(setup).client;
#ifdef ORRERY_CANONICAL_RAFT
  std::map<NodeId, std::shared_ptr<const raft::Config>> configs;
  for (const NodeId node : setup.servers) {
    raft::Config config{read_options<raft::Options>(raft::option_specs(), setup.options_of(node)), setup.servers, {}};
    config.options.members = read_options<raft::Options>(raft::option_specs(), setup.options).members;
    config.types = kv::types();
    for (const NodeId server : setup.servers) config.names.push_back(setup.name_of(server));
    configs[node] = std::make_shared<const raft::Config>(std::move(config));
  }
  parts.server = [configs](NodeId node) { return std::make_unique<CanonicalServer>(configs.at(node), node); };
#endif
  return parts;
}

[[gnu::cold]] System make_canonical_system() {
  System system = raft::system();
  system.name = canonical_name;
  system.about = "a key-value store on Canonical's C Raft, as packaged by Debian, checked against Raft's properties";
  system.options = option_specs();
  BundleSpec bundle{system.name, {}};
  const std::string_view hosted = hosted_version(canonical_name);
  const bool shows_all = hosted.empty() || hosted.starts_with("0.15.");
  // The later invariants assume that a server writes and replies in the event that gives the reason.
  for (const ClaimInfo& claim : raft::claim_infos().first(raft::first_cause_claim))
    if (!is_among(left_out, claim.name) && (shows_all || !is_among(not_shown, claim.name)))
      bundle.claims.emplace_back(claim.name);
  system.bundles = {std::move(bundle)};
  system.timers = {"election timeout", "tick"};
  system.space.limitations.clear();  // they concern `reads`
  system.mutants.clear();
  system.rare_paths.clear();
  // The library has no joint consensus, and no request that forces a new cluster.
  std::erase_if(system.operations, [](const OperationSpec& each) {
    return each.name == "set_voters" || each.name == "force_new_cluster";
  });
  for (WorkloadSpec& workload : system.workloads) std::erase(workload.operations, "set_voters");
  system.servers.front().handled.push_back(&type_of<StandNow>());
  system.messages.push_back(
      {&type_of<StandNow>(), 0, false,
       [](const Message& message) { return fmt::format("TimeoutNow T{}", message.as<StandNow>()->term.value); },
       "a leader that is transferring leadership tells a follower to start an election immediately"});
  system.bind = bind;
  return system;
}

}  // namespace

const System& canonical_system() {
  static const System the_system = make_canonical_system();
  return the_system;
}

}  // namespace orrery::guest
