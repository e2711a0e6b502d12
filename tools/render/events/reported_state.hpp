// The roles and fields that nodes report, merged into the observable state that they publish themselves.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json.hpp>

#include "tools/render/events/records.hpp"

namespace orrery::diagrams {

/// Appends a record with the event, the time and the node of `origin`.
inline void append_like(TraceFile& trace, const TraceRecord& origin, decltype(TraceRecord::what) what) {
  trace.records.push_back({origin.event, origin.time, origin.node, {}, std::move(what)});
}

class ReportedStates {
 public:
  /// REQUIRES: `trace` outlives this object.
  explicit ReportedStates(TraceFile& trace) : trace_(trace), nodes_(trace.header.nodes.size()) {}

  /// These two append the state of the node of `origin`, if it changes.
  void set_role(const TraceRecord& origin, const TraceRole& role, const nlohmann::ordered_json& term,
                const nlohmann::ordered_json& vote);
  void set_fields(const TraceRecord& origin, const nlohmann::ordered_json& fields);
  /// Appends a state that the node published, with what it has reported.
  void publish(TraceRecord record);
  void crash(std::size_t node);

 private:
  struct Node {
    FaceChanged published{}, appended{};
    std::string role{};
    nlohmann::ordered_json reported = nlohmann::ordered_json::object();  // the members to add
  };

  void append(const TraceRecord& origin);

  TraceFile& trace_;
  std::vector<Node> nodes_;
};

}  // namespace orrery::diagrams
