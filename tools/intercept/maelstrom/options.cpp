// The names and defaults of the options follow Maelstrom's flags.
#include "tools/intercept/maelstrom/options.hpp"

#include <algorithm>
#include <optional>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/nearest.hpp"
#include "sim/language/words.hpp"

namespace orrery::maelstrom {
namespace {

[[noreturn]] void refuse(const char* option, std::string_view found, const std::vector<std::string>& known) {
  const std::optional<std::string> near = sim::nearest(found, known);
  throw OptionError(option, fmt::format("expected one of {}, found \"{}\"{}", fmt::join(known, ", "), found,
                                        near ? fmt::format("; did you mean \"{}\"?", *near) : ""));
}

std::vector<isolation::Model> models_in(std::string_view list) {
  std::vector<isolation::Model> models;
  for (std::string_view name : sim::parts_of(list, ',')) {
    while (name.starts_with(' ')) name.remove_prefix(1);
    while (name.ends_with(' ')) name.remove_suffix(1);
    const std::optional<isolation::Model> model = isolation::model_named(name);
    if (model) {
      models.push_back(*model);
      continue;
    }
    std::vector<std::string> known;
    known.reserve(isolation::models.size());
    for (const isolation::NamedModel& each : isolation::models) known.emplace_back(each.name);
    refuse("consistency_models", name, known);
  }
  return models;
}

std::vector<std::uint32_t> neighbours_in_grid(std::uint32_t node, std::uint32_t count) {
  std::uint32_t side = 1;
  while (side * side < count) ++side;
  std::vector<std::uint32_t> found;
  if (node + side < count) found.push_back(node + side);
  if (node >= side) found.push_back(node - side);
  if ((node + 1) % side != 0 && node + 1 < count) found.push_back(node + 1);
  if (node % side != 0) found.push_back(node - 1);
  return found;
}

/// A line is a tree whose nodes have one child.
std::vector<std::uint32_t> neighbours_in_tree(std::uint32_t node, std::uint32_t count, std::uint32_t children) {
  std::vector<std::uint32_t> found;
  if (node > 0) found.push_back((node - 1) / children);
  for (std::uint32_t child = node * children + 1; child <= node * children + children && child < count; ++child)
    found.push_back(child);
  return found;
}

}  // namespace

[[gnu::cold]] const std::vector<OptionSpec>& option_specs() {
  static const std::vector<OptionSpec> specs{
      option("command", &Options::command,
             "the command line of each node, run in the directory where orrery was started; it reads messages from "
             "standard input and writes them to standard output"),
      option("workload", &Options::workload,
             fmt::format("which requests the nodes receive, and how their replies are checked: {}",
                         fmt::join(workload_names, ", "))),
      option("topology", &Options::topology, "for broadcast: the topology that determines each node's neighbors"),
      option("consistency_models", &Options::consistency_models,
             "for transactions: the consistency models to check, separated by commas"),
      option("availability", &Options::availability, "the fraction of requests that must succeed"),
      option("timeout", &Options::timeout, "how long a client waits for a reply; 0s means 5s, or 1s for lin-kv"),
      option("max_txn_length", &Options::max_txn_length, "the maximum number of reads and writes in a transaction", 1,
             100),
      option("max_writes_per_key", &Options::max_writes_per_key,
             "for transactions and kafka: a key is replaced by a new one after about this many writes", 1, 1'000'000)};
  return specs;
}

NodeId Config::node_called(std::string_view name) const {
  const auto found = std::ranges::find(names, name);
  return found == names.end() ? no_node : NodeId{static_cast<std::uint32_t>(found - names.begin())};
}

bool Config::is_client(NodeId node) const { return sim::contains(clients, node); }

Duration Config::timeout() const {
  return options.timeout > Duration(0) ? options.timeout : std::chrono::seconds(workload == Workload::lin_kv ? 1 : 5);
}

Config config_of(const SystemSetup& setup) {
  Config config{read_options<Options>(option_specs(), setup.options), {}, {}, setup.servers, setup.clients, {}};
  const auto* const named = std::ranges::find(workload_names, config.options.workload);
  if (named == workload_names.end())
    refuse("workload", config.options.workload, {workload_names.begin(), workload_names.end()});
  config.workload = static_cast<Workload>(named - workload_names.begin());
  config.models = models_in(config.options.consistency_models);
  for (std::uint32_t i = 0; i < setup.node_count(); ++i) config.names.push_back(setup.name_of({i}));
  for (const auto& [group, nodes] : setup.added)
    for (const NodeId service : nodes) std::ranges::replace(config.names[service.value], '_', '-');
  return config;
}

std::vector<std::vector<std::uint32_t>> neighbours_in(Topology topology, std::uint32_t count) {
  const std::uint32_t children = topology == Topology::line    ? 1
                                 : topology == Topology::tree3 ? 3
                                 : topology == Topology::tree4 ? 4
                                                               : 2;
  std::vector<std::vector<std::uint32_t>> all(count);
  for (std::uint32_t node = 0; node < count; ++node) {
    if (topology == Topology::grid) {
      all[node] = neighbours_in_grid(node, count);
    } else if (topology != Topology::total) {
      all[node] = neighbours_in_tree(node, count, children);
    } else {
      for (std::uint32_t other = 0; other < count; ++other)
        if (other != node) all[node].push_back(other);
    }
  }
  return all;
}

}  // namespace orrery::maelstrom
