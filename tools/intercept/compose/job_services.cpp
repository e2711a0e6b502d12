// A worker also has no port and no dependents, but it usually depends only on its queue, or has a restart policy.
#include "tools/intercept/compose/job_services.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string_view>

#include <fmt/format.h>

#include "sim/scenario/binding.hpp"
#include "tools/intercept/compose/clients.hpp"

namespace orrery::tools {
namespace {

bool is_named_like_a_test(const std::string& name) {
  constexpr std::array<std::string_view, 8> words{"bench", "driver", "e2e",    "loadgen",
                                                  "smoke", "test",   "tester", "tests"};
  const std::string delimited = fmt::format("_{}_", name);
  return std::ranges::any_of(
      words, [&](std::string_view word) { return delimited.find(fmt::format("_{}_", word)) != std::string::npos; });
}

}  // namespace

std::vector<std::string> test_services(const ProgramNodes& programs) {
  const Clients clients = clients_for(programs.nodes);
  const auto listens = [&clients](const std::string& name) {
    return std::ranges::count(clients.listeners, name, &Listener::node) > 0;
  };
  std::set<std::string> awaited;
  for (const ProgramNode& node : programs.nodes) awaited.insert(node.waits_for.begin(), node.waits_for.end());
  std::vector<std::string> tests;
  for (const ProgramNode& node : programs.nodes) {
    const std::string name = scenario::names_in(node.names).front();
    if (std::ranges::count(clients.others, name) == 0 || listens(name) || node.restarts || awaited.contains(name))
      continue;
    if ((is_named_like_a_test(name) && programs.nodes.size() > 1) || std::ranges::any_of(node.waits_for, listens))
      tests.push_back(name);
  }
  return tests;
}

ProgramNode* node_of_service(ProgramNodes& programs, std::string name) {
  std::ranges::replace(name, '-', '_');
  const auto found = std::ranges::find_if(
      programs.nodes, [&name](const ProgramNode& node) { return scenario::names_in(node.names).front() == name; });
  return found == programs.nodes.end() ? nullptr : &*found;
}

void settle_start_order(ProgramNodes& programs) {
  std::vector<ProgramNode>& nodes = programs.nodes;
  // A node's depth is the length of the longest chain of nodes that it waits for.
  std::map<std::string, std::size_t> depths;
  for (std::size_t round = 0; round < nodes.size(); ++round)
    for (const ProgramNode& node : nodes)
      for (const std::string& name : scenario::names_in(node.names))
        for (const std::string& other : node.waits_for) depths[name] = std::max(depths[name], depths[other] + 1);
  // Other nodes keep their order. A job that was given only as a command has no depth, and runs after the services.
  const auto position = [&depths](const ProgramNode& node) -> std::size_t {
    if (node.role != ProgramNode::Role::setup) return 0;
    const auto depth = depths.find(scenario::names_in(node.names).front());
    return 1 + (depth == depths.end() ? depths.size() : depth->second);
  };
  std::ranges::stable_sort(nodes, {}, position);

  std::set<std::string> awaitable;
  for (const ProgramNode& node : nodes)
    if (!node.is_job() || node.role == ProgramNode::Role::setup)
      for (const std::string& name : scenario::names_in(node.names)) awaitable.insert(name);
  for (ProgramNode& node : nodes)
    std::erase_if(node.waits_for, [&](const std::string& name) { return node.is_job() || !awaitable.contains(name); });
}

}  // namespace orrery::tools
