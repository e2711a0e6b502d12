// The nodes are those of the system `programs`, and share its options, roles and properties where these concern a
// single program.
#include "tools/intercept/maelstrom/system.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/driver/scenario_driver.hpp"
#include "sim/language/words.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/host.hpp"
#include "tools/intercept/checks/answer_service.hpp"
#include "tools/intercept/checks/state_checks.hpp"
#include "tools/intercept/linux/fs/fixed_paths.hpp"
#include "tools/intercept/maelstrom/claims.hpp"
#include "tools/intercept/maelstrom/client.hpp"
#include "tools/intercept/maelstrom/node.hpp"
#include "tools/intercept/maelstrom/operations.hpp"
#include "tools/intercept/maelstrom/services.hpp"
#include "tools/intercept/maelstrom/verdict.hpp"
#include "tools/intercept/nodes/claims.hpp"
#include "tools/intercept/nodes/park.hpp"
#include "tools/intercept/nodes/system.hpp"

namespace orrery::maelstrom {
namespace {

bool is_error_reply(const Message& message) { return text_in(Value::parse(*body_of(message)), "type") == "error"; }

/// Indexed by ServiceKind.
constexpr std::array<const char*, 4> services_about{
    "lin-kv, a linearizable key-value store", "seq-kv, a sequentially consistent key-value store: reads may be stale",
    "lww-kv, an eventually consistent key-value store in which the last write wins",
    "lin-tso, a timestamp oracle that returns increasing numbers"};

Parts bind(const SystemSetup& setup) {
  const auto config = std::make_shared<const Config>(config_of(setup));
  const auto park = std::make_shared<programs::Park>(as_programs(setup), true);
  Parts parts;
  parts.server = [config, park](NodeId node) { return std::make_unique<Node>(config, park->boot(node)); };
  parts.machine = [park](NodeId node) { return park->machine(node); };
  parts.added = [added = setup.added](NodeId node) {
    const auto group = std::ranges::find_if(added, [&](const auto& each) { return sim::contains(each.second, node); });
    return make_service(value_named<ServiceKind>(group->first).value());
  };
  parts.client = [config, acknowledged = std::make_shared<Offsets>()](NodeId node) {
    const auto rank = static_cast<std::size_t>(std::ranges::find(config->clients, node) - config->clients.begin());
    return std::make_unique<Client>(config, config->servers[rank % config->servers.size()], acknowledged);
  };
  parts.service = [park](const WorldView& world, Duration now) {
    return programs::answer_service(park->config(), nullptr, world, now);
  };
  parts.remark = [config](const WorldView& world, Remarks& remarks) {
    const auto& simulated = dynamic_cast<const sim::World&>(world);
    if (const std::optional<Claim> property = final_property_of(config->workload))
      programs::require_evaluation(
          simulated, claim_infos()[static_cast<std::size_t>(*property)].name,
          "the final reads were missing, failed, or came before the nodes had time to converge",
          fmt::format(R"(let a workload of kind "final" read each node at least {} after the faults and the load)",
                      print_duration(time_to_agree)),
          {remarks.obligations, sim::driver_of(simulated).plan().system_setup.stances});
  };
  parts.judges = [config, park] {
    std::vector<std::unique_ptr<Judge>> judges;
    judges.push_back(programs::make_judge(park->config()));
    judges.push_back(make_judge(config));
    return judges;
  };
  return parts;
}

/// As in Maelstrom, a malformed reply only makes the outcome of its operation unknown.
BundleSpec standard_bundle() {
  BundleSpec bundle = bundle_of("maelstrom", claim_infos());
  std::erase(bundle.claims, "maelstrom.replies_fit");
  bundle.claims.insert(bundle.claims.end(), {"programs.runs_on", std::string(linearizable_claim.name)});
  return bundle;
}

[[gnu::cold]] System make_system() {
  static constexpr std::array<std::string_view, 7> taken_over{"leader", "candidate",   "follower", "facts",
                                                              "needs",  "file_system", "threads"};
  const System& plain = programs::system();
  System system;
  system.name = "maelstrom";
  system.about = "nodes in any language that use Maelstrom's protocol: JSON lines on standard input and output";
  system.options = option_specs();
  for (const OptionSpec& each : plain.options)
    if (sim::contains(taken_over, each.name)) system.options.push_back(each);
  system.servers = plain.servers;
  system.servers.front().state = nullptr;  // its nodes print no state records
  system.servers.front().handled.insert(system.servers.front().handled.end(), {&type_of<Request>(), &type_of<Peer>()});
  system.clients = {{&shape_of<ClientFace>(), nullptr, {&type_of<Reply>()}}};
  for (std::size_t kind = 0; kind < services_about.size(); ++kind)
    system.added.push_back({std::string(name_of(static_cast<ServiceKind>(kind))),
                            services_about.at(kind),
                            "",
                            1,
                            1,
                            {{&shape_of<ServiceFace>(), nullptr, {&type_of<Peer>()}}}});
  system.roles = plain.roles;
  system.rank_field = plain.rank_field;
  system.rank_letter = plain.rank_letter;
  system.messages = {{&type_of<Peer>(), 0, false, label_of,
                      "a message between two nodes, or between a node and a service", is_error_reply},
                     {&type_of<Request>(), 1, false, label_of, "a client's request to its node"},
                     {&type_of<Reply>(), 1, true, label_of, "a node's reply to a client", is_error_reply}};
  for (MessageSpec each : plain.messages) {
    each.family += 2;
    system.messages.push_back(std::move(each));
  }
  system.facts = plain.facts;
  system.facts.insert(system.facts.end(),
                      {{&type_of<Malformed>(), "prints a line that is not a valid message",
                        [](const Message&) { return std::string("no message"); }, FactMeaning::harm()},
                       {&type_of<NotInitialised>(), "does not reply to init or topology",
                        [](const Message&) { return std::string("not ready"); }, FactMeaning::harm()},
                       {&type_of<Misfit>(), "receives a malformed reply",
                        [](const Message&) { return std::string("wrong form"); }, FactMeaning::harm()}});
  system.timers = {"turn", "init"};
  system.client_timers = {"timeout", "poll"};
  system.records = operation_types();
  system.bundles = {standard_bundle()};
  system.generic_claims = plain.generic_claims;
  system.operations = operations();
  system.workloads = workloads();
  system.history = history_spec();
  system.result_text = result_text;
  system.default_nodes = 5;
  system.bind = bind;
  system.runs_programs = true;
  return system;
}

}  // namespace

SystemSetup as_programs(SystemSetup setup, std::string_view before) {
  // Without names, only the system's declaration is checked, which must not probe the machine.
  const std::string project = setup.names.empty() ? "." : programs::FixedPaths().fixed(tools::project_directory());
  const std::string there = fmt::format("cd {} && ", tools::shell_word(project));
  for (const NodeId server : setup.servers) {
    const std::string command = read_options<Options>(option_specs(), setup.options_of(server)).command;
    if (command.empty() && !setup.names.empty())
      throw OptionError("command",
                        fmt::format("{} has no command; expected one such as \"./node\"", setup.name_of(server)));
    setup.per_node[server]["run"] = fmt::format("{}{}{}", before, there, command);
  }
  return setup;
}

const System& system() {
  static const System the_system = make_system();
  return the_system;
}

}  // namespace orrery::maelstrom
