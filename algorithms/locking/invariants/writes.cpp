// What a storage has accepted follows from the writes that reach it and from its replies, not from its own reports.
#include "algorithms/locking/invariants/writes.hpp"

#include <algorithm>

#include "algorithms/locking/invariants/find_where.hpp"
#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/process/exploring.hpp"

namespace orrery::locking {

void WriteChecker::on_start(NodeId storage) {
  std::erase_if(arrived_, [&](const Arrived& each) { return each.at == storage; });
}

void WriteChecker::on_began(const HoldBegan& began, std::uint64_t number, std::uint64_t event) {
  if (attempts_.size() == attempts_kept) attempts_.pop_front();
  attempts_.push_back({began.owner, began.lock, number, event});
}

void WriteChecker::on_reply(const LockStep& step, NodeId to, const WriteReply& reply) {
  const auto at = std::find_if(arrived_.begin(), arrived_.end(), [&](const Arrived& each) {
    return each.at == step.node && each.from == to && each.write.as<Write>()->round == reply.round;
  });
  if (at == arrived_.end()) return;
  if (reply.accepted) check_accepted(step, *at->write.as<Write>());
  arrived_.erase(at);
}

void WriteChecker::check_accepted(const LockStep& step, const Write& write) {
  const HeldAttempt* attempt =
      find_where(attempts_, [&](const HeldAttempt& each) { return each.owner == write.owner; });
  const std::uint64_t number = attempt == nullptr ? 0 : attempt->number;
  Written& written = writes_[write.resource];
  if (written.by_lock.empty() && attempt != nullptr) written.first_lock = attempt->lock;
  Newest& newest = written.by_lock[attempt == nullptr ? written.first_lock : attempt->lock];
  // Tokens order the holders. If they are equal, the later holder is the one whose hold began later.
  const bool is_tie = write.token.value == newest.fence.token();
  const bool later =
      is_tie ? write.owner == newest.owner || number >= newest.number : newest.fence.admits_write(write.token.value);
  step.check(Claim::resource_never_goes_back, later, [&] {
    ViolationCitations cites{.events = {newest.event}, .nodes = {write.owner.client, newest.owner.client}};
    for (const HeldAttempt& each : attempts_)
      if (each.owner == write.owner || each.owner == newest.owner) cites.events.push_back(each.event);
    const CitedKey resource{write.resource};
    return !is_tie ? cited(step.world, cites, "{} accepts a write with token {} after one with token {}", resource,
                           write.token.value, newest.fence.token())
                   : cited(step.world, cites, "{} accepts a write from {} after a write from a later holder", resource,
                           write.owner.client);
  });
  if (later) {
    newest.owner = write.owner;
    newest.event = step.event;
  }
  newest.fence.raise(write.token.value, write.owner, step.event);
  newest.number = std::max(newest.number, number);
}

void WriteChecker::recall(Remembered& memory) const {
  for (const HeldAttempt& each : attempts_) memory.note_values("attempt", each.owner, each.lock, each.number);
  for (const auto& [resource, written] : writes_)
    for (const auto& [lock, each] : written.by_lock)
      memory.note_values("write", resource, lock, each.fence.token(), each.number, each.owner);
}

}  // namespace orrery::locking
