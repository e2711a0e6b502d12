// A server first answers a command, then reports its facts, and then answers the waiters that it woke. A client that
// does not wait at this server gets its answer when it retries.
#include "algorithms/locking/invariants/service/queues.hpp"

#include <cstdint>

#include "algorithms/locking/invariants/find_where.hpp"
#include "algorithms/locking/protocol/service/lock_commands.hpp"
#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/raft/server.hpp"

namespace orrery::locking {

void QueueChecker::before_step(const TableStep& step) {
  if (const auto* server = step.process.as<raft::Server>()) lines_.read_log(server->state);
}

void QueueChecker::on_reply(const TableStep& step, const kv::Reply& reply, std::vector<Asked>& woken) {
  if (reply.status != kv::Status::ok) return;
  Asked* last = lines_.find_asked(reply.session);
  const bool first = last != nullptr && last->serial == reply.serial && !last->answered;
  // A client was waiting only if this server had applied its request before. Others may have applied it long ago.
  const auto* before = step.before.get<raft::Face>();
  if (first && before != nullptr && last->index <= before->applied_index) {
    const Asked* other = find_where(woken, [&](const Asked& each) {
      return each.lock == last->lock && each.session.client != reply.session.client &&
             (each.mode == Mode::exclusive || last->mode == Mode::exclusive);
    });
    step.check(TableClaim::no_herd, other == nullptr, [&] {
      return cited(step.world, "{} and {} are waiting for {} and are both woken, but only one can acquire it",
                   other->session.client, reply.session.client, CitedKey{last->lock});
    });
    woken.push_back(*last);
  } else {
    woken.clear();
  }
  if (first) last->answered = true;
  apply_reply(step, reply);
  if (!first || last->left == 0) return;
  const auto* denied = reply.result.as<Denied>();
  step.check(TableClaim::reentrancy, denied == nullptr || denied->why != Denial::not_held, [&] {
    return cited(
        step.world,
        "{} is told that it no longer holds {}, but has acquired the lock {} more times than it has released it",
        reply.session.client, CitedKey{last->lock}, last->left);
  });
}

void QueueChecker::apply_reply(const TableStep& step, const kv::Reply& reply) {
  const Lines::Found found = lines_.find_waiting(reply.session, reply.serial);
  if (found.place == nullptr) return;
  if (reply.result.as<Taken>() == nullptr) return lines_.refuse(found);
  if (found.place->count == 0) check_grant(step, *found.line, *found.place);
  found.place->waits = false;
  ++found.place->count;
}

void QueueChecker::check_grant(const TableStep& step, const Line& line, const Place& own) {
  const auto* server = step.process.as<raft::Server>();
  std::uint64_t sharing = 0;
  for (const Place& other : line.places) {
    if (&other == &own) continue;
    if (other.count == 0) {
      // One that waits elsewhere may have had its turn, and not know it yet.
      const bool waits_here = server == nullptr || server->state.waiting.has({other.session, other.serial});
      step.check(TableClaim::fifo, &other > &own || !waits_here, [&] {
        return cited(step.world, "{} is granted {} ahead of {}, which is waiting", own.session.client,
                     CitedKey{line.lock}, other.session.client);
      });
      continue;
    }
    ++sharing;
    if (other.dropped == 0) continue;
    const bool beside = own.mode != Mode::exclusive && other.mode != Mode::exclusive;
    step.check(TableClaim::reentrancy, beside, [&] {
      return cited(step.world, "{} is granted {}, which {} has acquired {} more times than it has released it",
                   own.session.client, CitedKey{line.lock}, other.session.client, other.count);
    });
  }
  if (own.mode == Mode::permit)
    step.check(TableClaim::permits, sharing < own.permits, [&] {
      return cited(step.world, "the semaphore {} has {} holders but only {} permits", CitedKey{line.lock}, sharing + 1,
                   own.permits);
    });
}

}  // namespace orrery::locking
