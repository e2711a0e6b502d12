// A node's state is appended only when it differs from the last one, because a program's own state repeats its role.
#include "tools/render/events/reported_state.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/trace/json_value.hpp"

namespace orrery::diagrams {

void ReportedStates::set_role(const TraceRecord& origin, const TraceRole& role, const nlohmann::ordered_json& term,
                              const nlohmann::ordered_json& vote) {
  TraceHeader& header = trace_.header;
  if (!header.rank) header.rank = TraceRank{"term", "T"};
  if (std::ranges::count(header.roles, role.name, &TraceRole::name) == 0) header.roles.push_back(role);
  Node& node = nodes_[origin.node.value()];
  if (node.role == role.name && node.reported[header.rank->field] == term && node.reported["voted_for"] == vote) return;
  node.role = role.name;
  node.reported[header.rank->field] = term;
  node.reported["voted_for"] = vote;
  append(origin);
}

void ReportedStates::set_fields(const TraceRecord& origin, const nlohmann::ordered_json& fields) {
  std::vector<std::string> changes;
  for (const auto& field : fields) {
    const std::string name = field.at(0);
    const std::string value = field.at(1);
    nodes_[origin.node.value()].reported["fields"][name] = value;
    changes.push_back(fmt::format("{} = {}", name, value));
  }
  append(origin);
  const std::string label = fmt::format("{}", fmt::join(changes, ", "));
  const std::string summary = fmt::format("{} reports {}", trace_.header.nodes[origin.node.value()].name, label);
  append_like(trace_, origin, FactObserved{"FieldsReported", label, {}, Significance::routine, summary});
}

void ReportedStates::publish(TraceRecord record) {
  Node& node = nodes_[record.node.value()];
  const auto& state = std::get<FaceChanged>(record.what);
  if (state.role.empty() && !node.published.role.empty()) node.role.clear();  // its program has exited
  node.published = state;
  if (node.reported.empty()) return trace_.records.push_back(std::move(record));
  append(record);
}

void ReportedStates::crash(std::size_t node) {
  nodes_[node].role.clear();
  nodes_[node].reported.clear();
  nodes_[node].appended = {};
}

void ReportedStates::append(const TraceRecord& origin) {
  Node& node = nodes_[origin.node.value()];
  nlohmann::ordered_json members = node.published.face.parse();
  if (!members.is_object()) members = nlohmann::ordered_json::object();
  members.erase("role");
  members.update(node.reported);
  FaceChanged state{node.role.empty() ? node.published.role : node.role, JsonText(trace::line_of(members))};
  if (state.role == node.appended.role && state.face.text() == node.appended.face.text()) return;
  node.appended = state;
  append_like(trace_, origin, std::move(state));
}

}  // namespace orrery::diagrams
