// The messages that one event sends are one state. The operation that was invoked last names the change.
#include "tools/render/diagrams/ring_shares.hpp"

#include <string>
#include <variant>

#include <nlohmann/json.hpp>

namespace orrery::diagrams {

std::optional<TraceFile> rings_from_shares(const TraceFile& trace) {
  if (!trace.header.ring) return std::nullopt;
  const std::string& type = trace.header.ring->shown;
  const nlohmann::json empty = nlohmann::json::array();
  TraceFile rings{trace.header, {}, {}};
  nlohmann::json state;
  std::string change;
  std::optional<std::uint64_t> event;  // of that state
  std::size_t index = 0;               // of its record
  for (const TraceRecord& record : trace.records) {
    if (const auto* const fact = std::get_if<FactObserved>(&record.what)) {
      if (fact->type == type) return std::nullopt;
      rings.records.push_back(record);
    }
    if (const auto* const step = std::get_if<OperationStep>(&record.what); step != nullptr && event)
      change = step->label;
    const auto* const sent = std::get_if<Sent>(&record.what);
    if (sent == nullptr || sent->body.member("member") != "true" || !sent->body.member("keys")) continue;
    if (event != record.event) {
      event = record.event;
      index = rings.records.size();
      // The messages wait for a disk sync, so the change itself is the event of the last fact.
      const TraceRecord& changed = rings.records.empty() ? record : rings.records.back();
      rings.records.push_back({changed.event, changed.time, record.node, {}, {}});
      state = {{"epoch", index}, {"change", change}, {"about", ""}, {"point", ""}, {"arcs", empty}, {"keys", empty}};
    }
    state["loads"].push_back({{"node", trace.header.nodes[sent->to].name}, {"keys", sent->body.parse()["keys"]}});
    rings.records[index].what = FactObserved{type, "", JsonText(state.dump())};
  }
  if (!event) return std::nullopt;
  return rings;
}

}  // namespace orrery::diagrams
