// The remaining records keep their vector clocks, so causality that passed through an omitted packet is still known.
#include "tools/render/diagrams/requests/decoded_run.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <variant>

#include "tools/render/traffic/messages.hpp"
#include "tools/render/traffic/payload_text.hpp"

namespace orrery::diagrams::requests {
namespace {

std::optional<std::uint64_t> packet_id_in(const TraceRecord& record) {
  if (const auto* const sent = std::get_if<Sent>(&record.what)) return sent->message;
  if (const auto* const delivered = std::get_if<Delivered>(&record.what)) return delivered->message;
  if (const auto* const lost = std::get_if<Lost>(&record.what)) return lost->message;
  return std::nullopt;
}

bool names_packet_type(const std::string& word) {
  const std::string prefix = word.ends_with('*') ? word.substr(0, word.size() - 1) : word;
  return std::string_view("Segment").starts_with(prefix) || std::string_view("Datagram").starts_with(prefix);
}

}  // namespace

std::optional<Recording> decoded_run(const Recording& recording, const ViewOptions& options) {
  constexpr std::size_t arrow_label_size_max = 60;
  if (options.packets || !traffic::has_packets(recording.trace.header) ||
      std::ranges::any_of(options.only, names_packet_type))
    return std::nullopt;
  std::map<std::uint64_t, std::pair<std::string, std::string>> shown;  // type and label, by packet ID
  for (const traffic::Message& message : traffic::messages_of(traffic::packets_of(recording.trace))) {
    const bool is_request =
        message.kind == traffic::Message::Kind::request || message.kind == traffic::Message::Kind::connect;
    const std::string type = is_request ? "Request" : "Reply";
    const std::string label = traffic::truncated(message.text, arrow_label_size_max);
    shown.try_emplace(message.packet, type, label);
    if (message.retransmission) shown.try_emplace(*message.retransmission, type, "resent: " + label);
  }
  TraceFile trace{recording.trace.header, {}, recording.trace.cut};
  trace.header.messages = {{"Request", 1, false}, {"Reply", 1, true}};
  for (const TraceRecord& record : recording.trace.records) {
    const std::optional<std::uint64_t> packet = packet_id_in(record);
    if (packet && !shown.contains(*packet)) continue;
    if (auto* const sent = std::get_if<Sent>(&trace.records.emplace_back(record).what))
      std::tie(sent->type, sent->label) = shown.at(sent->message);
  }
  Recording decoded = recording_of(std::move(trace));
  decoded.model.goes_on = recording.model.goes_on;
  decoded.model.end = recording.model.end;
  return decoded;
}

}  // namespace orrery::diagrams::requests
