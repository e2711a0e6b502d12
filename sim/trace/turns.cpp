// A fault is told in a sentence where its verb makes one, else as it was written.
#include "sim/trace/turns.hpp"

#include <algorithm>
#include <span>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/trace/reading.hpp"
#include "sim/world/world.hpp"

namespace orrery::trace {
namespace {

constexpr std::string_view isolate = "isolate";  // the scenario language's verb

std::string names(const sim::World& world, std::span<const NodeId> nodes) {
  std::vector<std::string_view> words;
  for (const NodeId node : nodes) words.push_back(world.name(node));
  return fmt::format("{}", fmt::join(words, ", "));
}

std::string sentence(const sim::World& world, const sim::Observer::FaultNote& note) {
  const bool own_words = !note.label.starts_with(note.verb);
  if (own_words) return std::string(note.label);
  const bool one = note.nodes.size() == 1;
  if (note.verb == "crash") return names(world, note.nodes) + (one ? " crashes" : " crash");
  if (note.verb == "pause") return names(world, note.nodes) + (one ? " stands still" : " stand still");
  if (note.verb == isolate) return names(world, note.nodes) + (one ? " is cut off" : " are cut off");
  if (note.verb == "replace") return names(world, note.nodes) + (one ? " loses its disk" : " lose their disks");
  if (note.verb == "partition") {
    std::vector<std::string> sides;
    for (const std::vector<NodeId>& group : note.groups) sides.push_back(names(world, group));
    return fmt::format("the network is parted: {}", fmt::join(sides, " | "));
  }
  return std::string(note.label);
}

/// What is done to whom, as one would order it: `cut off n3`.
std::string order(std::string_view verb, std::string_view label) {
  if (!label.starts_with(verb)) return std::string(label);  // the scenario has words of its own
  std::string words(verb == isolate ? "cut off" : verb);
  std::replace(words.begin(), words.end(), '_', ' ');
  return words.append(label.substr(verb.size()));
}

}  // namespace

bool goes_down(const Turn& turn) {
  return turn.kind == Turn::Kind::status &&
         (turn.text == name_of(sim::Status::crashed) || turn.text == name_of(sim::Status::halted));
}

std::string Turns::sentence_of(const Turn& turn) const {
  switch (turn.kind) {
    case Turn::Kind::role: {
      if (turn.role == nullptr) return name(turn.node) + " is nothing any more";
      const System& system = *plan_.system;
      const std::string_view rank =
          std::string_view(turn.detail).substr(turn.detail.empty() ? 0 : system.rank_letter.size());
      return fmt::format("{} is {}{}", name(turn.node), turn.text,
                         rank.empty() ? "" : fmt::format(" of {} {}", system.rank_field, rank));
    }
    case Turn::Kind::status:
      if (turn.text == name_of(sim::Status::crashed)) return name(turn.node) + " crashes";
      if (turn.text == name_of(sim::Status::halted)) return fmt::format("{} halts: {}", name(turn.node), turn.detail);
      return name(turn.node) + (turn.text == name_of(sim::Status::paused) ? " stands still" : " is back");
    case Turn::Kind::fault:
      return turn.told;
    case Turn::Kind::violation:
      return fmt::format("{} falls{}: {}", turn.text, turn.node == no_node ? "" : " at " + name(turn.node),
                         turn.detail);
    case Turn::Kind::note:
    case Turn::Kind::message:
    case Turn::Kind::request:
    case Turn::Kind::fact:
      break;
  }
  return turn.text;
}

void Turns::on_event(const sim::World&, const sim::Event&) { ++events_; }

void Turns::on_face(const sim::World& world, NodeId node) {
  const FaceBox& face = world.node(node).face;
  const RoleSpec* const role = role_of(*plan_.system, face);
  Shown& shown = shown_[node.value];
  const bool idle = role == nullptr || role->style == orrery::RoleStyle::idle;
  if (shown.role == role && idle) return;  // a new rank alone is no news of such a node
  Shown now{role, role == nullptr ? std::string() : rank_of(*plan_.system, face)};
  if (now == shown) return;
  Turn& turn = add(world, Turn::Kind::role, node, role == nullptr ? std::string_view() : role->name, now.rank);
  turn.role = role;
  turn.first = shown.role == nullptr;
  shown = std::move(now);
}

void Turns::on_fact(const sim::World& world, NodeId node, const Message& fact) {
  if (!plan_.system->runs_programs) return;
  for (const FactSpec& spec : plan_.system->facts)
    if (const std::string label = spec.type == &fact.type() ? spec.label(fact) : std::string(); !label.empty())
      add(world, Turn::Kind::fact, node, fmt::format("{}: {}", name(node), label));
}

void Turns::on_status(const sim::World& world, NodeId node, sim::Status status, std::string_view why) {
  if (world.now() == Duration(0) && status == sim::Status::up) return;  // everybody boots at the beginning
  if (status == sim::Status::up && why == "boot") shown_[node.value] = {};
  add(world, Turn::Kind::status, node, name_of(status), why);
}

void Turns::on_violation(const sim::World& world, const sim::Violation& violation) {
  add(world, Turn::Kind::violation, violation.node, violation.claim, violation.evidence);
}

void Turns::on_fault(const sim::World& world, const FaultNote& note) {
  const std::string key = fmt::format("{} {}", note.id, note.label);
  if (!note.start) {
    if (open_.contains(key)) turns_[open_.extract(open_.lower_bound(key)).mapped()].until = world.now();
  } else if (!note.once) {
    open_.emplace(key, turns_.size());
  }
  const NodeId node = note.nodes.size() == 1 ? note.nodes.front() : no_node;
  Turn& turn = add(world, Turn::Kind::fault, node, note.verb, order(note.verb, note.label));
  turn.told = sentence(world, note);
  turn.ends = !note.start;
}

void Turns::on_note(const sim::World& world, std::string_view text) { add(world, Turn::Kind::note, no_node, text); }

Turn& Turns::add(const sim::World& world, Turn::Kind kind, NodeId node, std::string_view text,
                 std::string_view detail) {
  Turn& turn = turns_.emplace_back();
  turn.kind = kind;
  turn.in = events_ == 0 ? 0 : events_ - 1;
  turn.at = world.now();
  turn.node = node;
  turn.text = text;
  turn.detail = detail;
  return turn;
}

}  // namespace orrery::trace
