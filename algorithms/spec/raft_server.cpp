// A vote belongs to its term, so it is the one field that does not carry over when a record omits it.
#include "algorithms/spec/raft_server.hpp"

#include <algorithm>

#include "algorithms/process/digest.hpp"

namespace orrery::spec {

RaftServer::Entries RaftServer::apply(const RaftRecord& record) {
  if (record.id) id_ = *record.id;
  status_.role = record.role;
  if (record.role != RaftRole::shutdown) is_learner_ = record.role == RaftRole::learner;
  if (record.term && std::exchange(status_.term, record.term) != record.term) status_.vote.reset();
  if (record.vote) status_.vote = record.vote;
  if (record.commit) status_.commit = *record.commit;
  if (record.voters || record.old_voters) {
    RaftVoters& voters = status_.voters ? *status_.voters : status_.voters.emplace();
    if (record.voters) voters.current = {record.voters->begin(), record.voters->end()};
    if (record.old_voters) voters.old = {record.old_voters->begin(), record.old_voters->end()};
  }
  if (record.base) base_ = *record.base;
  return record.from ? replace_entries(*record.from, record.entries) : Entries();
}

RaftServer::Entries RaftServer::replace_entries(std::uint64_t from, const std::vector<RaftEntry>& entries) {
  const std::uint64_t previous = std::max<std::uint64_t>(from, 1) - 1;
  gap_end_ = previous > last_index() ? previous : std::min(gap_end_, previous);
  Entries removed(log_.lower_bound(from), log_.end());
  log_.erase(log_.lower_bound(from), log_.end());
  for (const RaftEntry& entry : entries)
    log_.emplace_hint(log_.end(), from++, HashedEntry{entry.term, name_hash(entry.id)});
  std::erase_if(removed, [this](const auto& each) { return has(each.first, each.second); });
  return removed;
}

const HashedEntry* RaftServer::entry_at(std::uint64_t index) const {
  const auto found = log_.find(index);
  return index > base() && found != log_.end() ? &found->second : nullptr;
}

bool RaftServer::has(std::uint64_t index, HashedEntry entry) const {
  const HashedEntry* const own = entry_at(index);
  return index <= base() || (own != nullptr && *own == entry);
}

}  // namespace orrery::spec
