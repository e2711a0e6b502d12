// Records everything until the run turns out to be long, and then drops the details that it has so far.
#include "tools/report/results/run_summary.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "algorithms/process/sorting.hpp"
#include "sim/plan/backend.hpp"
#include "sim/trace/fact_summary.hpp"
#include "sim/trace/reading.hpp"
#include "sim/trace/run_header.hpp"
#include "sim/world/world.hpp"
#include "tools/render/events/show.hpp"

namespace orrery::tools {
namespace {

constexpr std::size_t complete_records_max = 25'000;

template <class... Kinds>
bool holds_one_of(const trace::TraceRecord& record) {
  return (std::holds_alternative<Kinds>(record.what) || ...);
}

bool is_detail(const trace::TraceRecord& record) {
  if (const auto* const fact = std::get_if<trace::FactObserved>(&record.what))
    return fact->significance == trace::Significance::routine;
  if (const auto* const step = std::get_if<trace::OperationStep>(&record.what))
    return step->phase == trace::OperationPhase::invoke && !step->scripted;
  return holds_one_of<trace::Sent, trace::Delivered, trace::Lost, trace::TimerFired, trace::Durable, trace::LogChanged>(
      record);
}

}  // namespace

RunSummary::RunSummary(const sim::Plan& plan, std::vector<std::string> show)
    : Recorder(plan, showing_of(*plan.system), [this](const trace::TraceRecord& record) { take(record); },
               {.detail = show.empty() ? trace::Detail::causes : trace::Detail::all}),
      system_(*plan.system),
      show_(std::move(show)),
      trace_{trace::header_of(plan, {.build = {}, .overrides = {}, .showing = showing_of(system_)}), {}, {}},
      is_complete_(!sim::backend_of(system_).runs_binaries),
      roles_(plan.nodes.size()) {
  // Records are large, so growing step by step would cost as much as making them. A few may come beyond the limit.
  if (is_complete_) trace_.records.reserve(complete_records_max + complete_records_max / 10);
}

void RunSummary::take(const trace::TraceRecord& record) {
  std::vector<trace::TraceRecord>& records = trace_.records;
  auto first_new = std::ssize(records);
  translator_.add(record);
  if (is_complete_ && records.size() < complete_records_max) return;
  if (std::exchange(is_complete_, false)) first_new = 0;
  records.erase(std::remove_if(records.begin() + first_new, records.end(), is_detail), records.end());
}

bool RunSummary::has_room_for(const sim::World& world, std::string_view name, bool is_worth_a_line) {
  constexpr std::size_t occurrences_max = 5'000;
  const std::size_t count = ++occurrences_[name];
  if (count == occurrences_max + 1 && is_worth_a_line)
    omissions_.push_back({world.now(), fmt::format("from here on, {} is left out, because it occurs too often", name)});
  return count <= occurrences_max;
}

void RunSummary::on_event(const sim::World& world, const sim::Event& event) {
  if (is_complete_) Recorder::on_event(world, event);
}

void RunSummary::on_send(const sim::World& world, sim::SendId send, sim::Link link, const Message& message,
                         sim::SendId copy_of) {
  if (is_complete_) Recorder::on_send(world, send, link, message, copy_of);
}

void RunSummary::on_lost(const sim::World& world, sim::SendId send, sim::Link link, const Message& message,
                         sim::Loss why, bool at_receiver) {
  if (is_complete_) Recorder::on_lost(world, send, link, message, why, at_receiver);
}

/// Most events change a node's state but not its role, and formatting that state would be a large part of a run.
void RunSummary::on_face(const sim::World& world, NodeId node) {
  if (is_complete_) return Recorder::on_face(world, node);
  const sim::Node& changed = world.node(node);
  RoleAndTerm now{changed.boot, trace::role_of(system_, changed.face)};
  if (now.role != nullptr && now.role->style != RoleStyle::idle) now.term = trace::rank_value(system_, changed.face);
  if (std::exchange(roles_[node.value], now) == now) return;
  const std::string term = trace::rank_value(system_, changed.face);
  if (now.role != nullptr && !has_room_for(world, now.role->name, !term.empty())) return;
  trace::FaceChanged face{now.role == nullptr ? "" : now.role->name, trace::JsonText("{}")};
  if (!term.empty()) face.face.text() = nlohmann::ordered_json{{system_.rank_field, trace::as_utf8(term)}}.dump();
  take({world.events(), world.now().count(), node.value, {}, std::move(face)});
}

void RunSummary::on_fact(const sim::World& world, NodeId node, const Message& fact) {
  if (is_complete_ || diagrams::is_state_record(fact.type().name) ||
      (trace::meaning_of(system_, fact).significance != FactSignificance::routine &&
       has_room_for(world, fact.type().name, true)))
    Recorder::on_fact(world, node, fact);
}

void RunSummary::on_invoke(const sim::World& world, NodeId node, const Operation& operation) {
  if (!is_complete_ && !(operation.scripted && has_room_for(world, "a scripted operation", true))) return;
  operations_.insert(operation.id.value);
  Recorder::on_invoke(world, node, operation);
}

void RunSummary::on_finish(const sim::World& world, NodeId node, const Finish& finish) {
  if (operations_.erase(finish.operation.value) > 0) Recorder::on_finish(world, node, finish);
}

std::vector<RunSummary::Line> RunSummary::lines() {
  constexpr std::size_t leading_max = 14;
  const diagrams::Recording recording = diagrams::recording_of(std::move(trace_));
  const diagrams::EventGraph graph = diagrams::graph_of(recording, !show_.empty());
  std::vector<diagrams::KeyEvent> events = diagrams::key_events_of(graph);
  std::erase_if(events, [](const diagrams::KeyEvent& key) { return key.is_implied; });
  std::vector<diagrams::KeyEvent> chosen = events;
  if (const auto entries = diagrams::shown_events(graph, show_); !entries.empty() && entries.size() == show_.size()) {
    chosen = diagrams::with_entries(graph, std::move(chosen), entries);
  } else {
    diagrams::keep_causes(chosen, graph);
    chosen = diagrams::leading_events(std::move(chosen), leading_max);
  }
  std::vector<Line> lines;
  std::set<std::pair<diagrams::Instant, std::string>> leading;
  for (const diagrams::KeyEvent& key : chosen) {
    if (key.number == 0) leading.emplace(key.at, key.sentence);
    if (key.number > 0) lines.push_back({Duration(key.at.time), fmt::format("({}) {}", key.number, key.sentence)});
  }
  for (const diagrams::KeyEvent& key : events)
    if (key.kind != diagrams::KeyEvent::Kind::violation)
      lines.push_back({Duration(key.at.time), key.sentence, leading.contains({key.at, key.sentence})});
  lines.insert(lines.end(), omissions_.begin(), omissions_.end());
  sort_stably(lines, {}, &Line::at);
  return lines;
}

}  // namespace orrery::tools
