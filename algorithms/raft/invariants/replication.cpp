// check_progress() runs at every event of a leader, so it makes a single pass over the followers.
#include "algorithms/raft/invariants/replication.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "algorithms/raft/facts.hpp"

namespace orrery::raft {

std::span<ReplicationChecker::Link> ReplicationChecker::links_of(const ServerEvent& event) {
  return std::span(links_).subspan(std::size_t{event.rank()} * event.server_count(), event.server_count());
}

void ReplicationChecker::on_boot(const ServerEvent& event) {
  links_.resize(std::size_t{event.server_count()} * event.server_count());
}

void ReplicationChecker::on_elected(const ServerEvent& event) { std::ranges::fill(links_of(event), Link()); }

void ReplicationChecker::on_heartbeat(const ServerEvent& event) {
  for (Link& link : links_of(event)) link.resends_left = resends_per_loss;
}

bool ReplicationChecker::on_reply(const ServerEvent& event) {
  const auto* append = event.received<AppendEntriesReply>();
  const auto* snapshot = event.received<InstallSnapshotReply>();
  if (append == nullptr && snapshot == nullptr) return false;
  const bool accepts = append != nullptr ? append->success : snapshot->installed;
  const LogIndex last = append != nullptr ? append->match_index : snapshot->last_index;
  const LogIndex acknowledged = accepts ? last : LogIndex{};
  const ReplicaId replica = append != nullptr ? append->replica : snapshot->replica;

  const std::uint32_t rank = event.config.rank_of(event.step.from);
  Link& link = links_of(event)[rank];
  link.acknowledged = std::max(link.acknowledged, acknowledged);
  const ReplicaId previous = std::exchange(link.replica, replica);
  const bool has_changed = previous != replica && previous != ReplicaId{};
  link.has_lost_disk |= has_changed;
  if (!accepts || snapshot != nullptr || link.has_lost_disk) link.resends_left = resends_per_loss;

  // The first reply from the follower's present disk. Replies from servers that are not members are ignored.
  const bool is_first =
      replica == event.ghost.nodes[event.step.from.value].replica && std::exchange(link.checked, replica) != replica;
  if (is_first && event.ghost.configuration_of(event.log()).find(event.step.from) != nullptr)
    event.check(Claim::match_index_acknowledged, event.server.state.match_index[rank] <= acknowledged,
                "the leader counts on {} for the entries up to index {}, but with its present disk that server has "
                "acknowledged only up to {}",
                event.step.from, event.server.state.match_index[rank], acknowledged);
  return has_changed;
}

void ReplicationChecker::check_resend(const ServerEvent& event, NodeId follower, const AppendEntries& append) {
  Link& link = links_of(event)[event.config.rank_of(follower)];
  const LogIndex sent = std::exchange(link.sent, append.prev_log_index + append.entries.size());
  const bool goes_back = append.prev_log_index < sent;
  event.check(Claim::resends_for_a_reason, !goes_back || link.resends_left > 0,
              "AppendEntries floods the network: the leader keeps resending entries to {}, now from index {} after "
              "it had sent up to {}, without a rejection or a heartbeat in between",
              follower, append.prev_log_index + 1, sent);
  if (goes_back && link.resends_left > 0) --link.resends_left;
}

void ReplicationChecker::check_resend(const ServerEvent& event, NodeId follower, const InstallSnapshot& chunk) {
  const std::pair place(chunk.last_index, chunk.offset);
  const bool is_repeated = std::exchange(links_of(event)[event.config.rank_of(follower)].chunk, place) == place;
  const bool is_answer = event.step.from == follower && event.received<InstallSnapshotReply>() != nullptr;
  event.check(Claim::resends_for_a_reason, !is_repeated || !is_answer || chunk.again,
              "InstallSnapshot floods the network: a duplicated reply from {} makes the leader resend the chunk at "
              "offset {}",
              follower, chunk.offset);
}

void ReplicationChecker::check_progress(const ServerEvent& event) {
  const State& state = event.server.state;
  const std::uint32_t self = event.rank();
  const std::span<Link> links = links_of(event);
  const std::span<const LogIndex> matches(state.match_index);
  const std::span<const Progress> progress(state.progress);
  bool above = true;
  bool grows = true;
  for (std::size_t rank = 0; rank < links.size(); ++rank) {
    const LogIndex match = matches[rank];
    if (progress[rank].next_index.value <= match.value && rank != self) [[unlikely]]
      above = false;
    Link& link = links[rank];
    if (match.value == link.match_index.value) [[likely]]
      continue;
    grows = grows && (match > link.match_index || link.has_lost_disk);
    link.match_index = match;
    if (rank != self)
      event.check(Claim::match_index_acknowledged, match <= link.acknowledged,
                  "the leader counts on {} for the entries up to index {}, but in this term that server has "
                  "acknowledged only up to {}",
                  event.config.servers[rank], match, link.acknowledged);
  }
  event.check(Claim::next_above_match, above, "a follower's next_index is not greater than its match_index");
  if (event.stayed_leader()) event.check(Claim::monotonic_match_index, grows, "a follower's match_index decreased");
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

void ReplicationChecker::check_snapshot_acknowledgment(const ServerEvent& event, LogIndex last, Lsn after) {
  check_acknowledgment(event, last, after);
  for (const Effect& effect : event.step.effects)
    if (const auto* checkpoint = std::get_if<Checkpoint>(&effect))
      event.check(Claim::persisted_before_promise, after >= checkpoint->upto,
                  "the server acknowledges the snapshot up to index {} before it is on disk", last);
}

}  // namespace orrery::raft
