// Draft: a document is put together, and the ordinary loader makes a plan of it.
#include "tools/engine/shrink/draft.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/claim.hpp"
#include "sim/language/words.hpp"
#include "sim/scenario/error.hpp"
#include "sim/scenario/load.hpp"
#include "sim/scenario/vocabulary.hpp"
#include "tools/engine/shrink/act_steps.hpp"

namespace orrery::tools {
namespace {

/// The element of the document that a plan's action came from; null if it can't be found.
const Json* element_of(const Json& original, const sim::Plan& plan, const std::string& id) {
  std::size_t index = 0;
  while (index < plan.faults.size() && plan.faults[index].id != id) ++index;
  if (index == plan.faults.size()) return nullptr;
  if (const auto faults = original.find("faults"); faults != original.end() && index < faults->size())
    return &(*faults)[index];
  for (std::size_t i = 0; i < plan.steps.size(); ++i)
    if (plan.steps[i].kind == sim::Step::Kind::action && plan.steps[i].index == index)
      return &original.at("steps").at(i);
  return nullptr;
}

}  // namespace

Json order_in(const Json& file) {
  Json order = Json::object();
  const Json network = file.value("network", Json());
  if (!network.is_object()) return order;
  if (network.value("ordered", Json()) == true) order["ordered"] = true;
  for (const Json& each : network.value("links", Json::array())) {
    const Json ordered = each.value("ordered", Json());
    if (ordered == true || (ordered == false && !order.empty()))
      order["links"].push_back({{"link", each.value("link", Json())}, {"ordered", ordered}});
  }
  return order;
}

Draft::Draft(const Recorded& recorded, Keep keep)
    : system_(recorded.plan.system), operation_(recorded.operation), order_(order_in(recorded.document)) {
  const Json& original = recorded.document;
  const sim::Plan& plan = recorded.plan;
  for (const sim::ActRecorder::RecordedAction& each : recorded.actions) {
    const sim::FaultKind& kind = *sim::find_fault_kind(each.verb);
    Action& action = actions_.emplace_back(Action{std::string(scenario::verb_key(kind.verb))});
    if (const Json* element = element_of(original, plan, each.id))
      for (const auto& [key, value] : element->items())
        if (sim::has_word(kind.parameters, key)) action.parameters[key] = value;
  }
  for (const sim::NodeSetup& node : plan.nodes)
    if (!node.group.empty()) added_names_.push_back(node.name);
  if (original.contains("mutants")) kept_["mutants"] = original["mutants"];
  if (!actions_.empty() && plan.mutants.size() != 1 && original.contains("budget"))
    kept_["budget"] = original["budget"];
  kept_["system"] = original.at("system");
  if (keep == Keep::everything || order_.contains("links"))  // which are told by the names of nodes
    keep_surroundings(original, plan);
  else if (!order_.empty())
    kept_["network"] = order_;
  for (std::size_t i = 0; keep == Keep::buggify && i < system_->rare_paths.size(); ++i)
    if ((plan.system_setup.rare_paths >> i & 1U) != 0) kept_["buggify"].push_back(system_->rare_paths[i].site.name);
  if (fixed_names_.empty()) fixed_names_ = system_->server_names;
  keep_claims(original, plan, recorded.failure.claim);
}

void Draft::keep_surroundings(const Json& original, const sim::Plan& plan) {
  for (const char* key : {"zones", "groups", "network", "disk", "clock", "per_node"})
    if (original.contains(key)) kept_[key] = original[key];
  for (const sim::NodeSetup& node : plan.nodes) fixed_names_.push_back(node.name);
}

/// Claims that the file wrote itself speak of faults and workloads that are gone: only the one that fell stays.
void Draft::keep_claims(const Json& original, const sim::Plan& plan, const std::string& violated) {
  Json check = Json::array();
  // Checking the history is slow, and says nothing of another failure.
  const bool skips_history =
      violated != linearizable_claim.name &&
      (plan.is_history_optional || std::ranges::count(plan.named_claims, linearizable_claim.name) > 0);
  if (skips_history) check.push_back(fmt::format("!{}", linearizable_claim.name));
  for (const Json& item : original.value("check", Json::array())) {
    if (skips_history && item == linearizable_claim.name) continue;
    const bool own = item.is_object() && !item.contains("property");
    if (own && item.value("id", "") != violated) continue;
    const auto is_named = [&](const BundleSpec& each) { return item["property"] == each.name; };
    if (item.is_object() && !own && item["property"] != violated &&
        std::ranges::none_of(plan.system->bundles, is_named))
      continue;
    check.push_back(item);
  }
  if (!check.empty()) kept_["check"] = std::move(check);
}

std::vector<std::string> Draft::node_names(const sim::ReplaySetup& setup) const {
  if (!fixed_names_.empty()) return fixed_names_;
  std::vector<std::string> names;
  for (std::uint32_t i = 1; i <= setup.servers; ++i) names.push_back(fmt::format("n{}", i));
  names.insert(names.end(), added_names_.begin(), added_names_.end());
  for (std::uint32_t i = 1; i <= setup.clients; ++i) names.push_back(fmt::format("c{}", i));
  return names;
}

/// All but what is about the file, its steps and what is expected.
Json Draft::frame(const sim::ReplaySetup& setup) const {
  Json root = kept_;
  root.erase("check");
  Json& system = root["system"];
  Json nodes = setup.servers;
  if (!fixed_names_.empty()) nodes = std::vector(fixed_names_.begin(), fixed_names_.begin() + setup.servers);
  Json ordered{{"kind", system["kind"]}, {"nodes", std::move(nodes)}};
  for (const auto& [key, value] : system.items())
    if (!ordered.contains(key)) ordered[key] = value;
  system = std::move(ordered);
  return root;
}

Json Draft::file(const sim::Counterexample& run, const sim::Plan& plan, Json about) const {
  Json root = std::move(about);
  root["pace"] = "steps";
  root["randomness"] = "quiet";
  root.update(frame(run.setup));
  for (const explore::Act& act : run.acts) {
    add_act(root, plan, act);
    if (act.is(explore::Move::Kind::action)) root["steps"].back().update(actions_[act.move.what].parameters);
  }
  if (!root.contains("steps")) root["steps"].push_back({{"note", "the run fails immediately"}});
  if (kept_.contains("check")) root["check"] = kept_["check"];
  return root;
}

std::optional<sim::Plan> Draft::plan(const sim::ReplaySetup& setup) const {
  const std::vector<std::string> names = node_names(setup);
  if (setup.nodes() >= explore::NodeSet::capacity || setup.nodes() != names.size()) return std::nullopt;
  Json root = frame(setup);
  root["name"] = "moves";
  root["pace"] = "steps";
  if (setup.is_seeded) {
    root["network"] = order_;
    root["network"]["latency"] = "0s";
    root["disk"] = {{"sync", "0s"}};
  } else {
    root["randomness"] = "quiet";
  }
  if (kept_.contains("check")) root["check"] = kept_["check"];
  const Json placeholder{{"note", "no act refers to this step"}};
  Json& steps = root["steps"];
  for (std::size_t i = 0; i < actions_.size(); ++i) {
    Json step = actions_[i].parameters;
    for (const NodeId node : setup.targets[i].members()) step[actions_[i].verb].push_back(names[node.value]);
    steps.push_back(setup.targets[i].empty() ? placeholder : step);
  }
  for (std::uint32_t i = setup.first_client(); i < setup.nodes(); ++i)
    steps.push_back({{"op", operation_}, {"client", names[i]}});
  steps.push_back(placeholder);
  try {
    sim::Plan plan = scenario::load("moves.json", root.dump(), std::span(&system_, 1)).front();
    if (std::ranges::equal(plan.nodes, names, {}, &sim::NodeSetup::name)) return plan;
  } catch (const scenario::BadScenario&) {  // the system cannot have that size, or its options name a node that is gone
  } catch (const OptionError&) {
  }
  return std::nullopt;
}

Draft Draft::without_mutants() const {
  Draft right = *this;
  right.kept_.erase("mutants");
  return right;
}

std::vector<std::string> Draft::counts() const {
  std::vector<std::string> names;
  for (const OptionSpec& option : system_->options)
    if (option.kind == OptionKind::count && option.min > 0 && option.name != "nodes" && !option.name.contains('.') &&
        kept_["system"].value(option.name, Json()) != option.min)
      names.push_back(option.name);
  return names;
}

void Draft::lower(const std::string& count) {
  kept_["system"][count] = std::ranges::find(system_->options, count, &OptionSpec::name)->min;
}

std::vector<std::string> Draft::removable() const {
  std::vector<std::string> paths;
  for (const auto& [key, value] : kept_["system"].items())
    if (key != "kind" && key != "nodes") paths.push_back("/system/" + key);
  for (const auto& [key, value] : kept_.items())
    if (key != "system" && key != "mutants" && key != "check" && key != "buggify") paths.push_back("/" + key);
  for (const char* list : {"mutants", "check", "buggify"})
    if (kept_.contains(list))
      for (std::size_t i = kept_[list].size(); i-- > 0;) paths.push_back(fmt::format("/{}/{}", list, i));
  return paths;
}

void Draft::remove(const std::string& path) {
  if (path == "/network" && !order_.empty()) {
    kept_["network"] = order_;
    return;
  }
  const Json::json_pointer pointer(path);
  Json& parent = kept_[pointer.parent_pointer()];
  if (parent.is_array())
    parent.erase(std::stoul(pointer.back()));
  else
    parent.erase(pointer.back());
  if (parent.empty() && parent.is_array()) kept_.erase(pointer.parent_pointer().back());
}

}  // namespace orrery::tools
