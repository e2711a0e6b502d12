// Grants are timed in true time, so a server whose clock runs fast is caught when it grants the lock again.
#include "algorithms/locking/invariants/grants.hpp"

#include <algorithm>

#include "algorithms/locking/invariants/find_where.hpp"
#include "algorithms/locking/protocol/messages.hpp"
#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/process/exploring.hpp"

namespace orrery::locking {

void GrantChecker::on_granted(const LockStep& step, const Granted& granted) {
  const auto [at, is_new] = grants_.try_emplace(key_of(step.node, granted.lock));
  Grant& grant = at->second;
  step.check(Claim::server_exclusion, is_new || !grant.excludes(granted.owner, step.now), [&] {
    return cited(step.world, {.events = {grant.event}}, "{} grants {} to {} while {} holds it", step.node,
                 CitedKey{granted.lock}, granted.client, grant.holder.client);
  });
  const Duration until = granted.lease > Duration(0) ? step.now + granted.lease : Duration::max();
  grant = {{granted.owner, until, step.event}, step.node};
  if (granted.token == Token{}) return;
  // A new primary reports the leases that it keeps as grants, with their old tokens.
  spec::Fence<Owner>& fence = tokens_[granted.lock];
  step.check(Claim::tokens_grow, fence.admits_grant(granted.token.value, granted.owner), [&] {
    return cited(step.world, {.events = {fence.event()}},
                 "{} grants {} with token {} after it was granted with token {}", step.node, CitedKey{granted.lock},
                 granted.token.value, fence.token());
  });
  fence.raise(granted.token.value, granted.owner, step.event);
}

void GrantChecker::on_extended(const LockStep& step, const Extended& extended) {
  if (replaced(step.node)) return;
  Grant* grant = find_value(grants_, key_of(step.node, extended.lock));
  if (grant != nullptr && grant->holder == extended.owner)
    grant->until = std::max(grant->until, step.now + extended.lease);
}

void GrantChecker::on_freed(const LockStep& step, const Freed& freed) {
  const auto* free = step.received<Free>();
  const Owner asked = free == nullptr ? freed.asked : free->owner;
  const Key key = key_of(step.node, freed.lock);
  const Grant* grant = find_value(grants_, key);
  const bool anothers = grant != nullptr && grant->by == step.node && grant->excludes(asked, step.now);
  step.check(Claim::release_frees_own, freed.owner == asked && !anothers, [&] {
    return cited(step.world, "{} releases {} on behalf of {}, but {} holds it", step.node, CitedKey{freed.lock},
                 asked.client, anothers ? grant->holder.client : freed.client);
  });
  // A replaced primary cannot free its successor's grants.
  if (grant != nullptr && (grant->by == step.node || grant->holder == asked)) grants_.erase(key);
}

void GrantChecker::on_expired(const LockStep& step, const Expired& expired) {
  step.reach(Claim::lease_expired, true);
  const auto at = grants_.find(key_of(step.node, expired.lock));
  if (at == grants_.end()) return;
  if (!replaced(step.node))
    grants_.erase(at);
  else if (at->second.by == step.node)
    // The grant may live on at the successor, but what this server frees from now on is another lease.
    at->second.by = no_node;
}

void GrantChecker::on_takeover(NodeId server) {
  primary_ = server;
  // As a replica, it may have ended leases without reporting it.
  for (auto& [key, grant] : grants_)
    if (grant.by == server) grant.by = no_node;
}

void GrantChecker::recall(Remembered& memory) const {
  memory.note_values("primary", primary_);
  for (const auto& [key, each] : grants_) memory.note_values("grant", key, each.holder, each.until, each.by);
  for (const auto& [lock, fence] : tokens_) memory.note_values("token", lock, fence.token(), fence.holder());
}

}  // namespace orrery::locking
