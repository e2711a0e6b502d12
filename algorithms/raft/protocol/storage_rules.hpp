// The rules of recovery from disk (thesis §3.8) and of snapshots (§7 and Figure 13; thesis chapter 5).
#pragma once

#include <algorithm>
#include <cstdint>

#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/protocol/actions.hpp"

namespace orrery::raft {

class StorageRules {
 public:
  virtual ~StorageRules() = default;

  /// A torn last record was never synced, so no reply depended on it. Earlier damage may hide a vote or an entry.
  /// Returns false if the usable records contradict each other.
  [[nodiscard]] virtual bool recover(const Actions& server, const Durable& durable, const JournalCut& cut) const {
    if (!server.replay(durable, cut.usable)) return false;
    if (cut.torn) server.context.observe(TornTailCut{durable.records.back().lsn});
    return true;
  }
  /// Thesis §3.8: a server that lost its disk has forgotten its promises, and must rejoin with a new identity.
  [[nodiscard]] virtual ReplicaId identity_for_empty_disk(std::uint64_t boot_id) const {
    return std::max(ReplicaId{boot_id}, founding_replica + 1);
  }
  /// Sizes are not stored, but limits in bytes also apply to recovered entries.
  [[nodiscard]] virtual std::uint64_t recovered_size(const Options& options, const Entry& entry) const {
    return options.limits_bytes() ? size_of(entry) : 0;
  }

  /// §7: a snapshot has the state at the applied index, with the client sessions and the configuration of that index.
  /// A later configuration may yet be rolled back.
  [[nodiscard]] virtual Snapshot take_snapshot(const State& state) const {
    const LogIndex index = state.applied_index;
    const auto& configurations = state.membership->configurations;
    auto in_force = configurations.end() - 1;
    while (in_force != configurations.begin() && in_force->index > index) --in_force;
    return {index, state.log.term_at(index), state.log.hash_at(index), *in_force, state.machine};
  }

  /// Installing a delayed snapshot would undo committed entries.
  [[nodiscard]] virtual bool is_obsolete(const State& state, const InstallSnapshot& request) const {
    return request.last_index <= state.commit_index;
  }
  /// Figure 13, rule 3. Chunks are appended, so a duplicate or a gap would corrupt the snapshot.
  [[nodiscard]] virtual bool is_next_chunk(std::uint64_t received, std::uint64_t offset) const {
    return offset == received;
  }
  /// A reply that reports nothing new is a duplicate. If it released the next chunk again, each duplicate would start a
  /// further stream of chunks: the Sorcerer's Apprentice bug of TFTP (RFC 1123 §4.2.3.1).
  [[nodiscard]] virtual bool answers_last_chunk(const Progress& progress, const InstallSnapshotReply& reply) const {
    return reply.installed || reply.received != progress.received;
  }
  /// The term of the snapshot's last entry is history. The server's term is that of the leader that sent it.
  [[nodiscard]] virtual Term term_after(const InstallSnapshot& request) const { return request.term; }
  /// Figure 13, rules 6 and 7: later entries are valid only if they follow the snapshot's last entry.
  [[nodiscard]] virtual bool keeps_later_entries(const Log& log, const InstallSnapshot& request) const {
    return contains_last_entry(log, request);
  }
  [[nodiscard]] static bool contains_last_entry(const Log& log, const InstallSnapshot& request) {
    return log.matches(request.last_index, request.last_term) && request.last_index > log.base_index;
  }
};

}  // namespace orrery::raft
