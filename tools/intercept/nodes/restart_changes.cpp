// A fault is checked before the run by applying it to a copy of the configuration.
#include "tools/intercept/nodes/restart_changes.hpp"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/intercept/containers/container.hpp"

namespace orrery::programs {
namespace {

[[noreturn]] void refuse_fault(const MachineFault& fault, std::string_view reason) {
  throw tools::BadInput(fmt::format("fault {}: {}", fault.id, reason));
}

std::string new_image_of(const MachineFault& fault) { return sim::replaced(fault.image, "{cwd}/", "./"); }

/// `original`: the node's command line in the scenario.
void change_node(Config& config, NodeId node, const MachineFault& fault, std::string original) {
  std::string& image = config.plans.at(node).image;
  Options& options = config.own.at(node);
  if (!fault.image.empty()) {
    if (image.empty())
      refuse_fault(fault, fmt::format(R"("new_image" applies only to nodes in "images", and {} is not)",
                                      config.names[node.value]));
    image = new_image_of(fault);
  }
  if (fault.command.empty()) return;
  if (original.empty() && !image.empty() && options.entrypoint.empty())
    original = line_for_arguments(load_image(image)->config.command);
  options.run = sim::replaced(fault.command, "{command}", original);
  try {
    check_container_options(config, node);
  } catch (const OptionError& error) {
    refuse_fault(fault, fmt::format("\"new_command\": {}", error.what()));
  }
}

}  // namespace

void RestartChanges::apply(NodeId node, Machine& machine) {
  const std::vector<MachineFault> faults = machine.take_restart_changes();
  if (faults.empty() && !config_.addresses->has_moves()) return;  // otherwise placeholders may have new values
  const std::string& original = original_commands_.try_emplace(node, config_.own.at(node).run).first->second;
  for (const MachineFault& fault : faults) change_node(config_, node, fault, original);
  if (std::ranges::any_of(faults, &MachineFault::new_address)) config_.addresses->move(node);

  const auto current = config_.containers.find(node);
  if (current == config_.containers.end()) return coordinator_.renew_check(node);
  auto container = std::make_shared<const Container>(container_of(config_, node));
  const bool has_new_image = std::ranges::any_of(faults, [](const MachineFault& each) { return !each.image.empty(); });
  if (has_new_image) machine.replace_image(container->image);
  coordinator_.use_container(node, *container);
  if (has_new_image || container->arguments != current->second->arguments) current->second = std::move(container);
}

Texts check_machine_faults(const Config& config) {
  Texts digests;
  for (const MachineFault& fault : config.faults) {
    std::vector<NodeId> nodes = fault.targets;
    std::erase_if(nodes, [&](NodeId node) { return !config.own.contains(node); });
    if (nodes.empty() && !fault.targets.empty())
      refuse_fault(fault, fmt::format("expected a node that runs a program, but {} is a built-in client",
                                      config.names[fault.targets.front().value]));
    if (fault.kind != MachineFault::Kind::restart) continue;
    Config changed = config;
    for (const NodeId node : nodes) change_node(changed, node, fault, config.own.at(node).run);
    if (fault.image.empty()) continue;
    if (std::ranges::all_of(config.plans, [](const auto& each) { return each.second.image.empty(); }))
      refuse_fault(fault, R"("new_image" applies only to nodes in "images", and there are none)");
    digests[new_image_of(fault)] = load_image(new_image_of(fault))->digest;
  }
  return digests;
}

}  // namespace orrery::programs
