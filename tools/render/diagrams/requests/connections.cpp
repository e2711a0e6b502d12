// Transactions are recognized by the commands of SQL and Redis that begin and end them.
#include "tools/render/diagrams/requests/connections.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <sstream>
#include <utility>

#include <fmt/format.h>

#include "tools/render/events/text.hpp"

namespace orrery::diagrams::requests {
namespace {

constexpr TraceTime latencies_until_overdue = 10;

/// The state of a connection when a request is sent on it.
struct ConnectionUse {
  traffic::ConnectionKey key{};
  std::optional<TraceTime> transaction{};  // when it began
  bool awaits_reply = false;
};

void track_transaction(std::optional<TraceTime>& begun, const traffic::Message& request) {
  std::string text = request.text;
  for (char& each : text)
    if (each >= 'a' && each <= 'z') each = static_cast<char>(each - 'a' + 'A');
  std::istringstream statements(text);
  for (std::string statement; std::getline(statements, statement, ';');) {
    std::string verb;
    std::string object;
    std::istringstream(statement) >> verb >> object;
    if (verb == "BEGIN" || verb == "MULTI" || (verb == "START" && object == "TRANSACTION"))
      begun = begun.value_or(request.sent.time);
    for (const char* const end : {"COMMIT", "ROLLBACK", "END", "ABORT", "EXEC", "DISCARD"})
      if (verb == end && object != "TO") begun.reset();
  }
}

std::map<std::size_t, ConnectionUse> connection_uses(const Activity& activity) {
  std::map<std::uint64_t, traffic::ConnectionKey> keys;  // by packet
  for (const traffic::Packet& packet : traffic::packets_of(activity.recording->trace))
    if (packet.is_tcp()) keys[packet.id] = packet.connection_key();
  std::map<std::size_t, traffic::Instant> answered;  // by request
  for (const traffic::Message& message : activity.messages)
    if (message.kind == traffic::Message::Kind::reply) answered.emplace(message.request, message.arrived);
  std::map<traffic::ConnectionKey, std::size_t> last_requests;
  std::map<std::size_t, ConnectionUse> uses;
  for (std::size_t index = 0; index < activity.messages.size(); ++index) {
    const traffic::Message& request = activity.messages[index];
    if (request.kind != traffic::Message::Kind::request || !keys.contains(request.packet)) continue;
    ConnectionUse& use = uses[index] = {keys.at(request.packet)};
    const std::size_t before = std::exchange(last_requests.try_emplace(use.key, index).first->second, index);
    if (before == index) continue;
    use.transaction = uses.at(before).transaction;
    track_transaction(use.transaction, activity.messages[before]);
    // Requests that are sent close together are a pipeline.
    use.awaits_reply =
        answered.contains(before) && answered.at(before) > request.sent &&
        (request.sent.time - activity.messages[before].sent.time) / latencies_until_overdue > activity.usual_latency;
  }
  return uses;
}

}  // namespace

std::map<std::size_t, std::string> connection_remarks(const Activity& activity, const Focus& focus) {
  std::map<std::size_t, ConnectionUse> uses = connection_uses(activity);
  std::erase_if(uses, [&](const auto& use) { return std::ranges::count(focus.messages, use.first) == 0; });
  std::set<std::pair<std::size_t, std::size_t>> links;
  for (const auto& [index, use] : uses)
    if (use.transaction || use.awaits_reply) links.emplace(use.key.client, use.key.server);
  std::map<traffic::ConnectionKey, std::size_t> numbers;
  std::map<std::size_t, std::string> remarks;
  for (const auto& [index, use] : uses) {
    if (!links.contains({use.key.client, use.key.server})) continue;
    std::string& remark = remarks[index];
    remark = fmt::format("connection {}", numbers.try_emplace(use.key, numbers.size() + 1).first->second);
    if (const std::optional<TraceTime> begun = use.transaction)
      remark += ", in the transaction begun at " + time_text(*begun);
    if (use.awaits_reply) remark += ", where a reply is still due";
  }
  return remarks;
}

}  // namespace orrery::diagrams::requests
