// What a client wants to release follows from the requests that it sends, not from the table's reports.
#include "algorithms/locking/invariants/service/releases.hpp"

#include <algorithm>

#include "algorithms/locking/invariants/find_where.hpp"
#include "algorithms/locking/invariants/service/requests.hpp"
#include "algorithms/process/cited_evidence.hpp"

namespace orrery::locking {

void ReleaseChecker::on_start(NodeId client) {
  for (GivenBack& each : given_back_)
    if (each.session.client == client) each.current = false;
}

void ReleaseChecker::on_request(const TableStep& step, const kv::Request& request, const HolderChecker& holders) {
  if (request.session.client != step.node || !gives_back(request.command)) return;
  const std::string& key = *lock_of(request.command);
  const bool again = std::any_of(given_back_.begin(), given_back_.end(), [&](const GivenBack& each) {
    return each.current && each.session == request.session && each.lock == key;
  });
  if (again) return;
  std::erase_if(given_back_,
                [&](const GivenBack& each) { return each.session == request.session && each.lock == key; });
  take_outstanding(request.session, key);
  const auto* holder = holders.find_holder(key, request.session);
  given_back_.push_back({request.session, key, holder == nullptr ? 0 : holder->count, true, false});
}

void ReleaseChecker::on_freed(const TableStep& step, const LockFreed& fact) {
  const auto is_theirs = [&](const GivenBack& each) { return each.session == fact.session && each.lock == fact.lock; };
  const bool wanted =
      take_outstanding(fact.session, fact.lock) || fact.expired || std::ranges::any_of(given_back_, is_theirs);
  step.check(TableClaim::release_frees_own, wanted && fact.asked == fact.session, [&] {
    return cited(step.world, "{} releases {}, which {} holds", fact.asked.client, CitedKey{fact.lock},
                 fact.session.client);
  });
  std::erase_if(given_back_, [&](const GivenBack& each) { return is_theirs(each) && !each.current; });
  for (GivenBack& each : given_back_) each.freed |= is_theirs(each);
}

void ReleaseChecker::on_expired(kv::SessionId session) {
  std::erase_if(given_back_, [&](const GivenBack& each) { return each.session == session; });
  outstanding_.erase(session);
}

void ReleaseChecker::on_finish(const TableStep& step, Outcome outcome, const HolderChecker& holders) {
  const NodeId client = step.node;
  for (GivenBack& each : given_back_) {
    if (!each.current || each.session.client != client) continue;
    each.current = false;
    if (outcome != Outcome::ok) continue;
    const auto* holder = holders.find_holder(each.lock, each.session);
    step.check(TableClaim::released, holder == nullptr || holder->count < each.count, [&] {
      return cited(step.world, "{} continues as if it had released {} with token {}, but still holds it", client,
                   CitedKey{each.lock}, holder->token.value);
    });
  }
  for (const GivenBack& each : given_back_)
    if (!each.current && !each.freed) outstanding_[each.session].insert(each.lock);
  std::erase_if(given_back_, [](const GivenBack& each) { return !each.current; });
}

bool ReleaseChecker::take_outstanding(kv::SessionId session, const std::string& lock) {
  auto* locks = find_value(outstanding_, session);
  return locks != nullptr && locks->erase(lock) > 0;
}

}  // namespace orrery::locking
