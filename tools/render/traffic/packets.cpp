// A payload that is not valid UTF-8 is also stored in hexadecimal. Older traces lack that, so their binary payloads
// can only be restored to the right size, which the label gives.
#include "tools/render/traffic/packets.hpp"

#include <algorithm>
#include <charconv>
#include <map>
#include <string_view>
#include <utility>
#include <variant>

#include <nlohmann/json.hpp>

#include "sim/language/words.hpp"

namespace orrery::traffic {
namespace {

class PacketBody {
 public:
  explicit PacketBody(const trace::Sent& sent) : fields_(sent.body.parse()) {}

  [[nodiscard]] std::uint64_t number(const char* key) const {
    const auto field = fields_.find(key);
    return field != fields_.end() && field->is_number_unsigned() ? field->get<std::uint64_t>() : 0;
  }
  [[nodiscard]] bool flag(const char* key) const {
    const auto field = fields_.find(key);
    return field != fields_.end() && *field == true;
  }
  [[nodiscard]] std::string text(const char* key) const {
    const auto field = fields_.find(key);
    return field != fields_.end() && field->is_string() ? field->get<std::string>() : std::string();
  }

 private:
  nlohmann::ordered_json fields_;
};

std::string payload_of(const PacketBody& body, std::string_view label) {
  constexpr std::size_t payload_size_max = 65'536;
  const std::string hex = body.text("bytes_hex");
  std::string bytes;
  for (std::size_t at = 0; at + 2 <= hex.size(); at += 2) {
    std::uint8_t byte = 0;
    std::from_chars(hex.data() + at, hex.data() + at + 2, byte, 16);
    bytes += static_cast<char>(byte);
  }
  if (!bytes.empty()) return bytes;
  bytes = body.text("bytes");
  std::size_t size = bytes.size();
  std::from_chars(label.data(), label.data() + label.size(), size);
  if (bytes.empty() || size == bytes.size() || size > payload_size_max) return bytes;
  bytes = sim::replaced(std::move(bytes), "\xEF\xBF\xBD", "\xFF");
  bytes.resize(size, '\xFF');
  return bytes;
}

Packet::Kind segment_kind(const std::string& name) {
  if (name == "open") return Packet::Kind::syn;
  if (name == "opened") return Packet::Kind::syn_ack;
  return name == "reset" ? Packet::Kind::reset : Packet::Kind::data;
}

}  // namespace

bool has_packets(const trace::TraceHeader& header) {
  const auto declares = [&](std::string_view type) {
    return std::ranges::find(header.messages, type, &trace::TraceMessageType::type) != header.messages.end();
  };
  // Maelstrom tests and labs declare packets too, but their nodes talk in messages of other types.
  return header.messages.size() == 2 && declares("Segment") && declares("Datagram");
}

std::optional<Packet> packet_sent_in(const trace::TraceRecord& record) {
  const auto* const sent = std::get_if<trace::Sent>(&record.what);
  if (sent == nullptr || !record.node || (sent->type != "Segment" && sent->type != "Datagram")) return std::nullopt;
  const PacketBody body(*sent);
  Packet packet{.id = sent->message, .from = *record.node, .to = sent->to, .sent = {record.time, record.event}};
  packet.bytes = payload_of(body, sent->label);
  packet.source_port = static_cast<std::uint16_t>(body.number("own_port"));
  packet.destination_port = static_cast<std::uint16_t>(body.number("port"));
  if (sent->type == "Datagram") {
    packet.kind = body.flag("unreachable") ? Packet::Kind::port_unreachable : Packet::Kind::datagram;
    return packet;
  }
  packet.kind = segment_kind(body.text("kind"));
  packet.is_from_client = body.flag("by_opener");
  packet.connection = body.number("number");
  packet.sequence = body.number("first");
  packet.acknowledgment = body.number("heard");
  packet.window_end = body.number("window");
  packet.has_fin = body.flag("ends");
  packet.is_probe = body.flag("probe");
  return packet;
}

std::vector<Packet> packets_of(const trace::TraceFile& trace) {
  std::vector<Packet> packets;
  std::map<std::uint64_t, std::size_t> in_flight;  // indices into `packets`, by ID
  for (const trace::TraceRecord& record : trace.records) {
    if (std::optional<Packet> packet = packet_sent_in(record)) {
      in_flight[packet->id] = packets.size();
      packets.push_back(*std::move(packet));
    } else if (const auto* const delivered = std::get_if<trace::Delivered>(&record.what)) {
      if (const auto entry = in_flight.extract(delivered->message))
        packets[entry.mapped()].arrived = {record.time, record.event};
    } else if (const auto* const lost = std::get_if<trace::Lost>(&record.what)) {
      if (const auto entry = in_flight.extract(lost->message))
        packets[entry.mapped()].lost = lost->why.empty() ? "loss" : lost->why;
    }
  }
  return packets;
}

}  // namespace orrery::traffic
