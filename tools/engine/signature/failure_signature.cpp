// Roles come from the system's own declaration, so this code is independent of any algorithm.
#include "tools/engine/signature/failure_signature.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/trace/reading.hpp"
#include "sim/world/world.hpp"
#include "tools/engine/signature/cause.hpp"

namespace orrery::campaign {
namespace {

std::string words_of(const sim::Event& event) {
  std::string words(name_of(event.kind));
  if (event.kind == EventKind::deliver) words += fmt::format(" {}", event.message.type().name);
  return words;
}

constexpr std::string_view copy_mark = " (copy)";
constexpr std::string_view late_mark = " (late)";

}  // namespace

std::vector<std::string> without_mark(std::vector<std::string> signature) {
  signature = without_cause(std::move(signature));
  if (quotes_output(signature)) signature.pop_back();
  for (const std::string_view mark : {copy_mark, late_mark})
    if (const std::size_t found = signature.empty() ? std::string::npos : signature.back().find(mark);
        found != std::string::npos)
      signature.back().erase(found, mark.size());
  return signature;
}

SignatureObserver::SignatureObserver(const sim::Plan& plan) : plan_(plan), places_(plan.nodes.size()) {}

std::string SignatureObserver::role_of(const sim::World& world, NodeId node) const {
  const sim::NodeSetup& setup = plan_.nodes[node.value];
  const auto group = std::ranges::find(plan_.system->added, setup.group, &AddedNodes::name);
  const bool is_client = group == plan_.system->added.end() ? !setup.server : group->runs_commands;
  if (is_client) return std::string(client_role);
  const RoleSpec* const role = trace::role_of(*plan_.system, world.node(node).face);
  return role == nullptr ? setup.group : role->name;
}

void SignatureObserver::on_send(const sim::World&, sim::SendId send, sim::Link, const Message&, sim::SendId copy_of) {
  if (copy_of == sim::SendId{} || copy_of == send) return;
  const auto original = copies_.find(copy_of.value);
  const std::uint64_t first = original == copies_.end() ? copy_of.value : original->second;
  copies_[send.value] = copies_[first] = first;
}

std::string_view SignatureObserver::how_it_came(const sim::Event& event) {
  if (event.kind != EventKind::deliver) return {};
  const auto copied = copies_.find(event.argument);
  const std::uint64_t send = copied == copies_.end() ? event.argument : copied->second;
  if (copied != copies_.end() && !delivered_.insert(send).second) return copy_mark;
  std::uint64_t& latest = latest_[{event.from, event.node}];
  if (send < latest) return late_mark;
  latest = send;
  return {};
}

void SignatureObserver::on_event(const sim::World&, const sim::Event& event) {
  if (at_the_end_) return;
  event_ = words_of(event);
  mark_ = how_it_came(event);
  const bool at_node = event.kind != EventKind::fault && event.node != no_node && event.node.value < places_.size();
  before_ = at_node ? places_[event.node.value].role : "";
  came_ = at_node ? places_[event.node.value].came : "";
}

void SignatureObserver::on_face(const sim::World& world, NodeId node) {
  if (node.value >= places_.size()) return;
  Place& place = places_[node.value];
  std::string role = role_of(world, node);
  if (role == place.role) return;
  if (!place.role.empty() && !role.empty()) place.came = fmt::format("{} -> {}: {}", place.role, role, event_);
  place.role = std::move(role);
}

void SignatureObserver::on_violation(const sim::World&, const sim::Violation& violation) {
  at_the_end_ = violation.node == no_node;
}

std::vector<std::string> SignatureObserver::signature() const {
  if (at_the_end_) return {"at the end"};
  std::vector<std::string> signature;
  if (!came_.empty()) signature.push_back(came_);
  if (!event_.empty())
    signature.push_back(fmt::format("{}{}{}", event_, mark_, before_.empty() ? "" : " at " + before_));
  return signature;
}

}  // namespace orrery::campaign
