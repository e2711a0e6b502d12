// check_progress() runs at every event of a leader, so it makes a single pass over the followers.
#include "algorithms/raft/invariants/replication.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <variant>

#include <fmt/format.h>

#include "algorithms/raft/facts.hpp"

namespace orrery::raft {

void ReplicationChecker::on_boot(const ServerEvent& event) {
  match_index_.resize(std::size_t{event.server_count()} * event.server_count());
}

void ReplicationChecker::check_progress(const ServerEvent& event) {
  const State& state = event.server.state;
  const std::uint32_t self = event.rank();
  const std::size_t count = event.server_count();
  const auto remembered = std::span(match_index_).subspan(self * count);
  const std::span<const LogIndex> matches(state.match_index);
  const std::span<const Progress> progress(state.progress);
  const bool continues = event.stayed_leader();
  bool above = true;
  bool grows = true;
  for (std::size_t rank = 0; rank < count; ++rank) {
    const std::uint64_t match = matches[rank].value;
    if (progress[rank].next_index.value <= match && rank != self) [[unlikely]]
      above = false;
    if (match == remembered[rank].value) [[likely]]
      continue;
    grows = grows && (!continues || match > remembered[rank].value);
    remembered[rank].value = match;
  }
  // The match_index of a follower that lost its disk may go back.
  if (!grows && event.step.kind == EventKind::deliver) [[unlikely]]
    grows = event.ghost.nodes[event.step.from.value].replica > founding_replica;
  event.check(Claim::next_above_match, above, "a follower's next_index is not greater than its match_index");
  if (continues) event.check(Claim::monotonic_match_index, grows, "a follower's match_index decreased");
}

void ReplicationChecker::check_size(const ServerEvent& event, const AppendEntries& append) {
  const Options& limits = event.server.config().options;
  std::uint64_t bytes = 0;
  if (limits.max_bytes_per_append > 0)
    for (const Entry& entry : append.entries) bytes += size_of(entry);
  event.check(Claim::append_within_limits,
              append.entries.size() <= limits.max_entries_per_append &&
                  (limits.max_bytes_per_append == 0 || bytes <= limits.max_bytes_per_append),
              [&] {
                return fmt::format("one AppendEntries has {} entries and {} bytes, which exceeds the configured limit",
                                   append.entries.size(), bytes);
              });
}

void ReplicationChecker::check_retry(const ServerEvent& event, const AppendEntries& request) {
  const auto* answer = event.received<AppendEntriesReply>();
  if (answer == nullptr || answer->success) return;
  const std::span<const Effect> effects = event.step.effects;
  const bool backtracked = std::any_of(effects.begin(), effects.end(), [](const Effect& effect) {
    const auto* observe = std::get_if<Observe>(&effect);
    return observe != nullptr && observe->fact.as<ConflictBackup>() != nullptr;
  });
  if (!backtracked) return;                                      // the rejection was stale, so this is not a retry
  if (request.prev_log_index >= event.after.last_index) return;  // nothing is left to send
  event.check(Claim::retry_not_empty, !request.entries.empty(),
              "after a rejection, {} is sent an empty AppendEntries after index {} although the log ends at {}",
              event.step.from, request.prev_log_index, event.after.last_index);
}

void ReplicationChecker::check_acknowledgment(const ServerEvent& event, LogIndex match, Lsn after) {
  const Log& log = event.log();
  const auto kept = [&](Lsn lsn) { return lsn <= after || lsn <= event.step.world.truly_durable(event.step.node); };
  const bool on_disk = match <= log.base_index || (match <= log.last_index() && kept(log.at(match).lsn));
  event.check(Claim::persisted_before_promise, on_disk,
              "the server acknowledges entries up to index {} before they are on disk", match);
}

}  // namespace orrery::raft
