// The history is in the order of invocation, so one pass is enough.
#include "sim/driver/conflicts.hpp"

#include <algorithm>
#include <map>
#include <string>

namespace orrery::sim {
namespace {

/// Whether its result depends on earlier writes.
bool returns_state(Call call) {
  return call == Call::read || call == Call::contains || call == Call::cas || call == Call::erase ||
         call == Call::dequeue;
}

bool changes_state(Call call) { return call != Call::read && call != Call::contains && call != Call::dequeue; }

}  // namespace

Conflicts find_conflicts(const World& world, std::optional<HistoryCall> (*call)(const Message& command)) {
  Conflicts found;
  std::map<std::string, Duration> written_at;                      // by key: when its first write succeeded
  std::map<std::string, std::map<NodeId, Duration>> wanted_until;  // by lock and client
  for (std::size_t i = 0; i < world.history().size() && !found.occurred; ++i) {
    const OperationRecord& operation = world.history()[i];
    const std::optional<HistoryCall> asked = call(operation.command);
    if (!asked) continue;
    const Duration end = operation.done ? operation.finished : Duration::max();
    if (asked->call == Call::release) {
      Duration& until = wanted_until[asked->key][operation.client];
      if (until > operation.invoked) until = end;
    } else if (asked->call == Call::acquire) {
      std::map<NodeId, Duration>& clients = wanted_until[asked->key];
      found.has_locks = true;
      found.occurred = std::ranges::any_of(
          clients, [&](const auto& each) { return each.first != operation.client && each.second > operation.invoked; });
      Duration& until = clients[operation.client];
      until = std::max(until, operation.outcome == Outcome::fail ? end : Duration::max());
    } else {
      Duration& written = written_at.try_emplace(asked->key, Duration::max()).first->second;
      found.has_reads |= returns_state(asked->call);
      found.has_writes |= changes_state(asked->call);
      found.occurred = returns_state(asked->call) && written <= operation.invoked;
      if (changes_state(asked->call) && operation.outcome == Outcome::ok) written = std::min(written, end);
    }
  }
  return found;
}

}  // namespace orrery::sim
