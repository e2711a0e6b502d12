// A fault is described in a sentence if its verb has one, and otherwise by its label as written.
#include "sim/trace/turns.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/process/enum_names.hpp"
#include "sim/trace/reading.hpp"

namespace orrery::trace {
namespace {

constexpr std::string_view isolate = "isolate";  // the scenario language's verb

/// The fault as a command: `isolate n3`.
std::string order(std::string_view verb, std::string_view label) {
  if (!label.starts_with(verb)) return std::string(label);  // the scenario has its own label
  std::string words(verb);
  std::replace(words.begin(), words.end(), '_', ' ');
  return words.append(label.substr(verb.size()));
}

/// The part of a label that is in parentheses, such as ` (power failure)`; empty if it has none.
std::string remark_in(const std::string& label) {
  const std::size_t begin = label.find(" (");
  const std::size_t end = label.find(')', begin);
  return end == std::string::npos ? "" : label.substr(begin, end + 1 - begin);
}

}  // namespace

bool goes_down(const Turn& turn) {
  return turn.kind == Turn::Kind::status &&
         (turn.text == name_of(NodeStatus::crashed) || turn.text == name_of(NodeStatus::halted));
}

Turns::Turns(const TraceHeader& header, AlsoTold also) : header_(header), also_(also), shown_(header.nodes.size()) {}

std::string Turns::names(const std::vector<std::size_t>& nodes) const {
  std::string words;
  for (const std::size_t node : nodes) words.append(words.empty() ? "" : ", ").append(name(node));
  return words;
}

std::string Turns::sentence_of(const FaultPhase& fault) const {
  const bool own_words = !fault.label.starts_with(fault.verb);
  if (own_words) return fault.label;
  const bool one = fault.nodes.size() == 1;
  if (fault.verb == "crash") return names(fault.nodes) + (one ? " crashes" : " crash") + remark_in(fault.label);
  if (fault.verb == "pause") return names(fault.nodes) + (one ? " is paused" : " are paused");
  if (fault.verb == isolate) return names(fault.nodes) + (one ? " is isolated" : " are isolated");
  if (fault.verb == "replace") return names(fault.nodes) + (one ? " loses its disk" : " lose their disks");
  if (fault.verb != "partition") return fault.label;
  std::vector<std::string> sides;
  sides.reserve(fault.groups.size());
  for (const std::vector<std::size_t>& group : fault.groups) sides.push_back(names(group));
  return fmt::format("the network is partitioned: {}", fmt::join(sides, " | "));
}

std::string Turns::sentence_of(const Turn& turn) const {
  const std::string who = turn.node == no_node ? std::string() : name(turn.node.value);
  switch (turn.kind) {
    case Turn::Kind::role:
      if (!turn.style) return who + " no longer has a role";
      if (turn.detail.empty()) return fmt::format("{} is {}", who, turn.text);
      return fmt::format("{} is {} in {} {}", who, turn.text,
                         header_.rank->field == "rank" ? "term" : header_.rank->field,
                         turn.detail.substr(header_.rank->letter.size()));
    case Turn::Kind::status:
      if (turn.text == name_of(NodeStatus::crashed)) return who + " crashes";
      if (turn.text == name_of(NodeStatus::halted)) return fmt::format("{} halts: {}", who, turn.detail);
      return who + (turn.text == name_of(NodeStatus::paused) ? " is paused" : " is back");
    case Turn::Kind::fault:
      return turn.told;
    case Turn::Kind::violation:
      return fmt::format("{} is violated{}: {}", turn.text, who.empty() ? "" : " at " + who, turn.detail);
    case Turn::Kind::note:
    case Turn::Kind::fact:
      break;
  }
  return turn.text;
}

void Turns::add(const TraceRecord& record) {
  if (const auto* face = std::get_if<FaceChanged>(&record.what)) {
    take(record, *face);
  } else if (const auto* changed = std::get_if<StatusChanged>(&record.what)) {
    take(record, *changed);
  } else if (const auto* fault = std::get_if<FaultPhase>(&record.what)) {
    take(record, *fault);
  } else if (const auto* note = std::get_if<NoteSaid>(&record.what)) {
    tell(record, Turn::Kind::note, note->text);
  } else if (const auto* violated = std::get_if<ClaimViolated>(&record.what)) {
    tell(record, Turn::Kind::violation, violated->claim, violated->evidence);
  } else if (const auto* fact = std::get_if<FactObserved>(&record.what)) {
    if (also_.facts && !fact->label.empty())
      tell(record, Turn::Kind::fact, fmt::format("{}: {}", name(*record.node), fact->label));
  }
}

void Turns::take(const TraceRecord& record, const FaceChanged& face) {
  Shown& shown = shown_[*record.node];
  const bool stays = shown.role == face.role;
  if (stays && shown.is_idle) return;  // a new term alone is not notable for an idle node
  std::string rank = face.role.empty() ? std::string() : rank_of(header_, face);
  if (stays && shown.rank == rank) return;
  Turn& turn = tell(record, Turn::Kind::role, face.role, rank);
  if (!face.role.empty()) turn.style = style_of(header_, face);
  turn.first = shown.role.empty();
  shown = {face.role, std::move(rank), turn.style.value_or(RoleStyle::idle) == RoleStyle::idle};
}

void Turns::take(const TraceRecord& record, const StatusChanged& changed) {
  if (record.time == 0 && changed.status == NodeStatus::up) return;  // everybody boots at the beginning
  if (is_boot(changed)) shown_[*record.node] = {};
  tell(record, Turn::Kind::status, name_of(changed.status), changed.why);
}

void Turns::take(const TraceRecord& record, const FaultPhase& fault) {
  const std::string key = fmt::format("{} {}", fault.id, fault.label);
  if (!fault.start) {
    if (open_.contains(key)) turns_[open_.extract(open_.lower_bound(key)).mapped()].until = Duration(record.time);
  } else if (!fault.once) {
    open_.emplace(key, turns_.size());
  }
  Turn& turn = tell(record, Turn::Kind::fault, fault.verb, order(fault.verb, fault.label));
  if (fault.nodes.size() == 1) turn.node = node_id(fault.nodes.front());
  turn.told = sentence_of(fault);
  turn.ends = !fault.start;
}

Turn& Turns::tell(const TraceRecord& record, Turn::Kind kind, std::string_view text, std::string_view detail) {
  Turn& turn = turns_.emplace_back();
  turn.kind = kind;
  turn.in = static_cast<std::uint32_t>(std::max<std::uint64_t>(record.event, 1) - 1);
  turn.at = Duration(record.time);
  turn.node = node_id(record.node);
  turn.text = text;
  turn.detail = detail;
  return turn;
}

}  // namespace orrery::trace
