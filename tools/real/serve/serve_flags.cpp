// Node names and options are parsed by the scenario loader, so they have the same syntax and error messages.
#include "tools/real/serve/serve_flags.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/keyspace/system.hpp"
#include "sim/language/words.hpp"
#include "sim/plan/backend.hpp"
#include "sim/scenario/load.hpp"
#include "sim/trace/json_text.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/input/name_list.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/real/host/host.hpp"

namespace orrery::serving {
namespace {

using tools::BadInput;
using tools::visible;

/// The 1-based index of the node's group among those that the system adds, or 0 for a server.
std::size_t group_of(std::string_view name, const System& system) {
  const auto belongs = [&](const AddedNodes& group) {
    if (group.each.empty()) return name == group.name;
    return name.starts_with(group.each) && sim::number_in<std::uint32_t>(name.substr(group.each.size())).has_value();
  };
  const auto group = std::ranges::find_if(system.added, belongs);
  return group == system.added.end() ? 0 : static_cast<std::size_t>(group - system.added.begin()) + 1;
}

std::vector<std::string> names_in_group(const std::vector<ListedNode>& nodes, const System& system, std::size_t group) {
  std::vector<std::string> names;
  for (const ListedNode& node : nodes)
    if (group_of(node.name, system) == group) names.push_back(node.name);
  return names;
}

std::string json_list(const std::vector<std::string>& names) {
  trace::TextBuffer text;
  for (const std::string& name : names) {
    if (&name != names.data()) text += ',';
    trace::append_quoted(text, name);
  }
  return fmt::format("[{}]", text.view());
}

std::string scenario_of(const System& system, const std::vector<ListedNode>& nodes,
                        const std::vector<std::string>& founders) {
  const std::vector<std::string> servers = servers_among(nodes, system);
  std::string more = founders == servers ? "" : fmt::format(R"(, "members": {})", json_list(founders));
  for (std::size_t group = 0; group < system.added.size(); ++group)
    if (const std::vector<std::string> names = names_in_group(nodes, system, group + 1);
        !system.added[group].each.empty())
      more += fmt::format(R"(, "{}": {})", system.added[group].name, names.empty() ? "0" : json_list(names));
  return fmt::format(R"({{"name": "serve", "duration": "1h", "system": {{"kind": "{}", "nodes": {}{}}}}})", system.name,
                     json_list(servers), more);
}

std::pair<std::string, std::string> option_of(const std::string& setting, const System& system) {
  const std::size_t equals = setting.find('=');
  if (equals == std::string::npos)
    throw BadInput(fmt::format(R"(--set: expected OPTION=VALUE such as heartbeat=20ms, found "{}")", visible(setting)));
  std::string name = setting.substr(0, equals);
  if (name.starts_with("system.")) name.erase(0, name.find('.') + 1);
  if (sim::has_word("kind nodes members", name))
    throw BadInput(fmt::format("--set {}: use --system, --nodes or --founders instead", name));
  if (&system == &keyspace::system() && sim::has_word("reads sessions_max", name))
    throw BadInput(
        fmt::format("--set {}: this option cannot be changed, because the store depends on its value", name));
  return {"system." + name, setting.substr(equals + 1)};
}

sim::Plan load_plan(const ServeFlags& flags, const System& system, const std::string& text) {
  scenario::LoadOptions options;
  for (const std::string& setting : flags.set) options.set.push_back(option_of(setting, system));
  try {
    return scenario::load("serve", text, std::array{&system}, {}, options).at(0);
  } catch (const scenario::BadScenario& bad) {
    scenario::ScenarioError error = bad.errors().front();
    const std::string key = error.path.substr(std::min(error.path.size(), std::string_view("/system/").size()));
    const std::string flag = key.starts_with("nodes")     ? "--nodes"
                             : key.starts_with("members") ? "--founders"
                                                          : fmt::format("--set {}", fmt::join(flags.set, " --set "));
    error = {{}, {}, 0, 0, error.message, error.expected, error.nearest, {}};
    throw BadInput(fmt::format("{}: {}", flag, scenario::text_of(error)));
  }
}

}  // namespace

const System& system_of(const ServeFlags& flags, const tools::Console& console) {
  tools::require_system(console, flags.system);
  const std::vector<const System*>& systems = tools::known_systems(console);
  if (flags.system.empty()) return tools::program_name() == "orrery" ? keyspace::system() : *systems.at(0);
  std::vector<std::string> names;
  for (const System* system : systems) {
    if (sim::backend_of(*system).runs_binaries) continue;
    if (system->name == flags.system) return *system;
    names.push_back(system->name);
  }
  throw BadInput(fmt::format(R"(--system: expected one of {}, found "{}"{})", fmt::join(names, ", "),
                             visible(flags.system), tools::did_you_mean(flags.system, names)));
}

std::vector<ListedNode> nodes_of(const ServeFlags& flags, const System& system, tools::Console& console) {
  const tools::GivenList list = tools::given_list(console, "--nodes", flags.nodes);
  std::vector<ListedNode> nodes;
  for (const std::string& each : tools::names_of(list)) {
    const std::string_view name = std::string_view(each).substr(0, each.find('='));
    const std::string_view address = std::string_view(each).substr(std::min(each.size(), name.size() + 1));
    if (name.empty() || (address.empty() && name.contains(':')))
      throw BadInput(fmt::format(R"({}: expected NAME=HOST:PORT such as n1=127.0.0.1:7001, found "{}")", list.name,
                                 visible(each)));
    nodes.push_back({std::string(sim::trimmed(name)), std::string(sim::trimmed(address))});
  }
  if (nodes.empty() || nodes.size() > host::nodes_max)
    throw BadInput(fmt::format("{}: expected 1 to {} nodes, found {}", list.name, host::nodes_max, nodes.size()));
  std::ranges::stable_sort(nodes, {}, [&](const ListedNode& node) { return group_of(node.name, system); });
  return nodes;
}

std::vector<std::string> servers_among(const std::vector<ListedNode>& nodes, const System& system) {
  return names_in_group(nodes, system, 0);
}

std::vector<std::string> founders_of(const ServeFlags& flags, const std::vector<std::string>& servers,
                                     tools::Console& console) {
  if (flags.founders.empty()) return {};
  const std::vector<std::string> given = tools::names_of(tools::given_list(console, "--founders", flags.founders));
  for (const std::string& name : given)
    if (!sim::contains(servers, name))
      throw BadInput(fmt::format(R"(--founders: expected some of {}, found "{}"{})", fmt::join(servers, ", "),
                                 visible(name), tools::did_you_mean(name, servers)));
  std::vector<std::string> founders = servers;
  std::erase_if(founders, [&](const std::string& name) { return !sim::contains(given, name); });
  return founders;
}

SystemSetup setup_of(const ServeFlags& flags, const System& system, const std::vector<ListedNode>& nodes,
                     const std::vector<std::string>& founders) {
  SystemSetup setup = load_plan(flags, system, scenario_of(system, nodes, founders)).system_setup;
  for (std::size_t node = 0; node < setup.names.size(); ++node)
    if (node >= nodes.size() || setup.names[node] != nodes[node].name)
      throw BadInput(fmt::format("--nodes: the system {} needs a node called {}", system.name, setup.names[node]));
  for (NodeId node{}; node.value < nodes.size(); ++node.value)
    for (std::uint32_t client = 0; client < host::clients_per_host; ++client) {
      const NodeId id = setup.clients.emplace_back(host::client_at(node, client));
      setup.names.resize(id.value);
      setup.names.push_back(fmt::format("{}_c{}", nodes[node.value].name, client + 1));
    }
  return setup;
}

std::vector<host::Member> members_of(const std::vector<ListedNode>& nodes) {
  std::vector<host::Member> members;
  for (const ListedNode& node : nodes) {
    const host::Address address = host::Address::parse(node.address, "--nodes " + visible(node.name));
    for (const host::Member& other : members)
      if (other.address.same_as(address))
        throw BadInput(fmt::format("--nodes: {} and {} have the same address, {}", visible(other.name),
                                   visible(node.name), address.text()));
    members.push_back({node.name, address});
  }
  return members;
}

std::string secret_of(const ServeFlags& flags, tools::Console& console) {
  constexpr std::size_t least = 16;
  constexpr std::size_t most = 1024;
  if (flags.secret_file.empty()) return {};
  const std::string text = tools::plain_input(console.in, flags.secret_file);
  const std::string_view secret = sim::trimmed(text, " \t\n");
  if (secret.size() < least || secret.size() > most || secret.contains('\n'))
    throw BadInput(fmt::format(
        "{}: expected one line of {} to {} characters, such as the output of `head -c 24 /dev/urandom | base64`",
        flags.secret_file, least, most));
  return std::string(secret);
}

}  // namespace orrery::serving
