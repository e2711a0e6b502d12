// Defines the `swim` system: its members, spares and operators, the conditions that scenarios can use, and statistics.
#include "algorithms/membership/system_swim.hpp"

#include <memory>
#include <utility>

#include "algorithms/membership/invariants/swim_claims.hpp"
#include "algorithms/membership/invariants/swim_liveness.hpp"
#include "algorithms/membership/invariants/work.hpp"
#include "algorithms/membership/mutants/swim_mutants.hpp"
#include "algorithms/membership/protocol/facts.hpp"
#include "algorithms/membership/protocol/member.hpp"
#include "algorithms/membership/protocol/operator.hpp"
#include "algorithms/membership/protocol/swim_options.hpp"
#include "algorithms/membership/reference/reference_judge.hpp"
#include "algorithms/membership/scenario/swim_labels.hpp"

namespace orrery::membership {

namespace {

template <MemberRole role>
bool has_member_role(const FaceBox& box) {
  const auto* face = box.get<MemberFace>();
  return face != nullptr && face->role == role;
}
bool suspects_anybody(const FaceBox& box) {
  const auto* face = box.get<MemberFace>();
  return face != nullptr && face->suspects > 0;
}
bool buries_anybody(const FaceBox& box) {
  const auto* face = box.get<MemberFace>();
  return face != nullptr && face->dead > 0;
}
/// Whether the observer considers the subject to be in this state. The two are never the same node.
template <Standing standing>
bool takes_for(const WorldView& world, NodeId node, const RoleOf& of) {
  const auto* member = world.process(node).as<Member>();
  return member != nullptr && node != of.node && of.node.value < member->state.view.size() &&
         member->standing_of(of.node) == standing;
}

Parts bind_swim(const SystemSetup& setup) {
  auto config = std::make_shared<SwimConfig>();
  const auto common = read_options<SwimOptions>(swim_option_specs(), setup.options);
  check_options(common);
  config->options.assign(setup.node_count(), common);
  for (const auto& [node, values] : setup.per_node) {
    if (std::ranges::count(setup.clients, node) > 0) continue;
    config->options[node.value] = read_options<SwimOptions>(swim_option_specs(), setup.options_of(node));
    check_options(config->options[node.value]);
  }
  config->rules = member_rules_with(setup.mutants);
  config->founders = setup.servers;
  config->node_count = setup.node_count();
  config->most_members = static_cast<std::uint32_t>(setup.servers.size() + setup.added_called("spares").size());
  for (NodeId node{}; node.value < config->node_count; ++node.value)
    config->first_view.push_back(config->is_founder(node) ? Entry{{1}, Standing::alive} : Entry{});

  Parts parts;
  const std::shared_ptr<const SwimConfig> shared = config;
  parts.server = [shared](NodeId node) { return std::make_unique<Member>(shared, node); };
  parts.added = parts.server;
  parts.client = [](NodeId) { return std::make_unique<Operator>(); };
  parts.judges = [shared, budget = swim_budget(shared)] {
    std::vector<std::unique_ptr<Judge>> judges;
    judges.push_back(make_swim_judge(shared));
    judges.push_back(make_swim_reference_judge(shared));
    judges.push_back(make_join_checker(shared));
    judges.push_back(make_budget_checker(budget));
    return judges;
  };
  return parts;
}

[[gnu::cold]] std::vector<MeasureSpec> swim_measures() {
  using Kind = MeasureSpec::Kind;
  return {
      titled("suspicions", {.name = "swim.suspicions",
                            .about = "how often a member started to suspect another",
                            .kind = Kind::count,
                            .fact = &type_of<Suspected>()}),
      titled("false suspicions", {.name = "swim.false_suspicions",
                                  .about = "how often a member suspected a healthy member",
                                  .kind = Kind::count,
                                  .fact = &type_of<Suspected>(),
                                  .subject = "subject",
                                  .whose = MeasureSpec::Subject::well}),
      titled("members falsely declared dead", {.name = "swim.false_positives",
                                               .about = "how often a member marked a healthy member as dead",
                                               .kind = Kind::count,
                                               .fact = &type_of<Died>(),
                                               .subject = "subject",
                                               .whose = MeasureSpec::Subject::well}),
      titled("successful indirect probes",
             {.name = "swim.saved",
              .about = "how often an indirect probe reached a member that had not answered the direct ping",
              .kind = Kind::count,
              .fact = &type_of<Saved>()}),
      titled("accusations received", {.name = "swim.accusations",
                                      .about = "how often a member learned that it was suspected or declared dead",
                                      .kind = Kind::count,
                                      .fact = &type_of<Accused>()}),
      titled("suspicions refuted", {.name = "swim.refutations",
                                    .about = "how often a member refuted a suspicion or a report of its death",
                                    .kind = Kind::count,
                                    .fact = &type_of<Refuted>()}),
      titled("periods to the first failed probe",
             {.name = "swim.first_detection.periods",
              .about = "protocol periods, rounded up, from a crash until the first probe of the crashed member",
              .kind = Kind::delay,
              .fact = &type_of<Probed>(),
              .subject = "subject",
              .per = "period"}),
      titled("time to the first suspicion",
             {.name = "swim.first_suspicion",
              .about = "time from a crash until the first member suspects the crashed member",
              .kind = Kind::delay,
              .fact = &type_of<Suspected>(),
              .subject = "subject"}),
      titled("time until declared dead",
             {.name = "swim.declared_dead",
              .about = "time from a crash until the first member marks the crashed member as dead",
              .kind = Kind::delay,
              .fact = &type_of<Died>(),
              .role = "member",
              .subject = "subject",
              .releases = {&type_of<Joined>()}}),
      titled("periods to disseminate a suspicion",
             {.name = "swim.dissemination.periods",
              .about = "protocol periods from the first suspicion of a member until each other member suspects it",
              .kind = Kind::spread,
              .fact = &type_of<Suspected>(),
              .subject = "subject",
              .per = "period"}),
      titled("periods between two probes",
             {.name = "swim.probe_gap.periods",
              .about = "protocol periods between a member's consecutive probes of the same target",
              .kind = Kind::gap,
              .fact = &type_of<Probed>(),
              .subject = "subject",
              .per = "period"}),
      titled("suspicion duration",
             {.name = "swim.suspicion_lasted",
              .about = "duration of each suspicion that timed out, at the member whose timer expired",
              .kind = Kind::value,
              .fact = &type_of<RanOut>(),
              .field = "lasted"}),
      titled("messages per member and period", {.name = "swim.messages_per_member_period",
                                                .about = "messages that a member sends in one protocol period",
                                                .kind = Kind::value,
                                                .fact = &type_of<PeriodEnded>(),
                                                .field = "messages"}),
  };
}

[[gnu::cold]] System make_swim_system() {
  System system;
  system.showing = &swim_showing;
  system.name = "swim";
  system.about = "the SWIM group membership protocol: direct and indirect probes, suspicion and refutation";
  system.options.assign(swim_option_specs().begin(), swim_option_specs().end());
  system.servers = {process_spec<Member>()};
  system.clients = {process_spec<Operator>()};
  std::vector<std::string> timers(member_timer_names().begin(), member_timer_names().end());
  system.added = {{"spares",
                   "nodes that become members only when they are told to join",
                   "spare",
                   0,
                   1000,
                   {process_spec<Member>()},
                   timers}};
  system.roles = {
      {"outside", RoleStyle::idle, "is not a member", has_member_role<MemberRole::outside>},
      {"joining", RoleStyle::contending, "is trying to join the group", has_member_role<MemberRole::joining>},
      {"member", RoleStyle::active, "is a member of the group", has_member_role<MemberRole::member>},
      {"suspected", RoleStyle::contending, "suspected(N): a member that suspects N", suspects_anybody,
       RoleArgument::node, takes_for<Standing::suspect>},
      {"buried", RoleStyle::idle, "buried(N): a member that considers N dead", buries_anybody, RoleArgument::node,
       takes_for<Standing::dead>},
  };
  system.rank_field = "incarnation";
  system.rank_letter = "I";
  system.messages = swim_message_specs();
  system.facts = swim_fact_specs();
  system.timers = std::move(timers);
  system.client_timers = {"again"};
  system.records = {&type_of<Lived>(), &type_of<Enter>(), &type_of<Depart>()};
  system.shows_change = [](const Message& shown) {
    return shown.as<Began>() != nullptr || shown.as<Departed>() != nullptr;
  };
  BundleSpec bundle{"swim", {}};
  for (const auto infos : {swim_claim_infos(), swim_rule_infos(), join_claim_infos()})
    for (const ClaimInfo& info : infos) bundle.claims.emplace_back(info.name);
  bundle.claims.emplace_back(swim_work_claim.name);
  system.main_claims = {"swim.completeness", "swim.accuracy"};
  system.main_measures = {"swim.declared_dead", "swim.suspicions", "swim.false_suspicions", "swim.false_positives",
                          "swim.messages_per_member_period"};
  system.bundles = {std::move(bundle), reference_bundle(swim_rule_infos())};
  system.mutants = swim_mutant_specs();
  system.operations = membership_operations();
  system.measures = swim_measures();
  system.default_nodes = 5;
  system.space = {.groups = {{"nodes", 2, 8}},
                  .expendable = {{"servers"}},
                  .limitations = {{"!push_pull", "", "swim.dissemination",
                                   "gossip alone reaches every member only with high probability"}},
                  .latency_max = std::chrono::milliseconds(100)};
  system.bind = bind_swim;
  return system;
}

}  // namespace

const System& swim_system() {
  static const System the_system = make_swim_system();
  return the_system;
}

}  // namespace orrery::membership
