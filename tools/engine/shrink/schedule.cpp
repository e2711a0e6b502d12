// A recorded fault keeps the parameters from its file, but loses every member that determines when it fires.
#include "tools/engine/shrink/schedule.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <string_view>

#include <fmt/format.h>

#include "sim/driver/scenario_driver.hpp"
#include "sim/language/words.hpp"
#include "sim/scenario/vocabulary.hpp"
#include "sim/world/world.hpp"
#include "tools/engine/shrink/act_steps.hpp"
#include "tools/engine/shrink/fault_list.hpp"

namespace orrery::tools {
namespace {

/// With default choices a message is sent at a different time, so its fault covers this margin on both sides.
constexpr Duration message_fault_margin = std::chrono::milliseconds(15);

bool is_about_when(std::string_view key) {
  static constexpr std::array<std::string_view, 15> keys{"id",      "at",         "every",  "when", "from",
                                                         "after",   "times",      "chance", "for",  "until",
                                                         "stagger", "heal_order", "as",     "of",   "note"};
  return sim::contains(keys, key);
}

bool is_rolling_restart(const Json& element) { return element.value("rolling", Json()) == Json(true); }

/// The time as a fault's `at` has it. Faults that start before any node boots are reported while the world is built.
Duration fault_time(const sim::World& world) {
  return world.now() == Duration(0) ? world.now() : world.now() - sim::faults_of(world).origin();
}

Json line_of(const sim::World& world, const Json& element, const sim::Observer::FaultNote& note) {
  const auto names = [&](std::span<const NodeId> nodes) {
    Json list = Json::array();
    for (const NodeId node : nodes) list.push_back(world.name(node));
    return list;
  };
  const sim::FaultKind* const kind = sim::find_fault_kind(note.verb);
  const std::string verb(kind == nullptr ? note.verb : scenario::verb_key(kind->verb));
  Json line{{"at", print_duration(fault_time(world))}, {verb, element.value(verb, Json())}};
  if (!note.nodes.empty())
    line[verb] = note.nodes.size() == 1 ? Json(world.name(note.nodes.front())) : names(note.nodes);
  if (verb == "partition") {
    line[verb] = Json::array();
    for (const std::vector<NodeId>& group : note.groups) line[verb].push_back(names(group));
  }
  if (verb == "cut" && note.groups.size() == 2 && note.groups[0].size() == 1 && note.groups[1].size() == 1)
    line[verb] = fmt::format("{}{}{}", world.name(note.groups[0][0]), note.one_way ? "->" : "<->",
                             world.name(note.groups[1][0]));
  for (const auto& [key, value] : element.items())
    if (!line.contains(key) && !is_about_when(key)) line[key] = value;
  // The note says neither whose names a DNS fault affects, nor how long a rolling restart stops each node.
  if (verb != "partition" && element.contains("of")) line["of"] = element["of"];
  if (is_rolling_restart(element))
    for (const char* const key : {"for", "stagger"})
      if (element.contains(key)) line[key] = element[key];
  return line;
}

}  // namespace

Schedule::Schedule(const Json& document, const sim::Plan& plan, sim::TrialProgress& progress, std::uint64_t last)
    : plan_(plan), mark_(progress, last) {
  const auto faults = document.find("faults");
  if (faults == document.end()) return;
  for (std::size_t i = 0; i < faults->size() && i < plan.faults.size(); ++i)
    elements_[plan.faults[i].id] = &(*faults)[i];
}

void Schedule::write_clock_jump(const sim::World& world) {
  if (!jump_) return;
  faults_.back()["by"] = print_duration(world.node(jump_->node).clock.wall(jump_->at) - jump_->before);
  jump_.reset();
}

void Schedule::on_event(const sim::World& world, const sim::Event& event) {
  write_clock_jump(world);
  mark_.on_event(world, event);
}

void Schedule::on_fault(const sim::World& world, const FaultNote& note) {
  write_clock_jump(world);
  actions_ += note.start && note.verb != "op" ? 1U : 0U;
  const auto element = elements_.find(note.id);
  if (element == elements_.end()) return;
  const std::string whose = fmt::format("{} {}", note.id, note.label);
  if (note.start) {
    if (!note.once && !is_rolling_restart(*element->second)) open_.emplace(whose, faults_.size());
    faults_.push_back(line_of(world, *element->second, note));
    sources_.push_back(*element->second);
    began_.push_back(world.now());
    if (note.verb == "clock_jump" && note.nodes.size() == 1 && faults_.back().value("clock", "wall") == "wall")
      jump_ = {note.nodes.front(), world.now(), world.node(note.nodes.front()).clock.wall(world.now())};
  } else if (const auto begun = open_.lower_bound(whose); begun != open_.end() && begun->first == whose) {
    faults_[begun->second]["for"] = print_duration(world.now() - began_[begun->second]);
    open_.erase(begun);
  }
}

void Schedule::end_active_faults(Duration now) {
  for (const auto& [whose, index] : open_) {
    const sim::Action& action = *std::ranges::find(plan_.faults, whose.substr(0, whose.find(' ')), &sim::Action::id);
    Json& fault = faults_[index];
    if (action.until) fault["until"] = sources_[index]["until"];
    if (action.until_time) fault["for"] = print_duration(*action.until_time - start_of_fault(fault));
    if (action.lasting)
      fault["for"] = print_duration(std::min(
          action.lasting->upper(), now - began_[index] + action.lasting->usual() + std::chrono::milliseconds(1)));
  }
}

void Schedule::on_invoke(const sim::World& world, NodeId client, const Operation& operation) {
  ++actions_;
  const auto& streams = world.setup().streams;
  const auto stream = std::ranges::find(streams, client, &sim::StreamSetup::client);
  const auto words = operation_line(*plan_.system, operation.command);
  if (stream == streams.end() || !words) return;
  Json line{{"at", print_duration(fault_time(world))}, {"op", *words}, {"client", world.name(client)}};
  if (operation.timeout > Duration(0)) line["timeout"] = print_duration(operation.timeout);
  operations_[stream->spec->kind].push_back(std::move(line));
}

void Schedule::on_send(const sim::World& world, sim::SendId send, sim::Link link, const Message& message,
                       sim::SendId copy_of) {
  if (send != copy_of) add_mishap(world, "duplicate", link, message);
}

void Schedule::on_lost(const sim::World& world, sim::SendId, sim::Link link, const Message& message, sim::Loss why,
                       bool) {
  if (why == sim::Loss::loss || why == sim::Loss::corrupt || why == sim::Loss::erring)
    add_mishap(world, "drop", link, message);
}

void Schedule::add_mishap(const sim::World& world, const char* verb, sim::Link link, const Message& message) {
  mishaps_.push_back({{"at", print_duration(std::max(fault_time(world) - message_fault_margin, Duration(0)))},
                      {verb, fmt::format("{} {}->{}", message.type().name, world.name(link.from), world.name(link.to))},
                      {"for", print_duration(2 * message_fault_margin)}});
}

}  // namespace orrery::tools
