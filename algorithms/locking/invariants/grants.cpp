// Grants are timed in true time, so a server whose clock runs fast is caught when it grants the lock again.
#include "algorithms/locking/invariants/grants.hpp"

#include <algorithm>

#include "algorithms/locking/invariants/find_where.hpp"
#include "algorithms/locking/protocol/messages.hpp"
#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/process/exploring.hpp"

namespace orrery::locking {

void GrantChecker::on_granted(const LockStep& step, const Granted& granted) {
  const NodeId service = service_of(step.node);
  Grant* before =
      find_where(grants_, [&](const Grant& grant) { return grant.lock == granted.lock && grant.service == service; });
  step.check(Claim::server_exclusion, before == nullptr || !before->excludes(granted.owner, step.now), [&] {
    return cited(step.world, {.events = {before->event}}, "{} grants {} to {} while {} holds it", step.node,
                 CitedKey{granted.lock}, granted.client, before->holder.client);
  });
  const Duration until = granted.lease > Duration(0) ? step.now + granted.lease : Duration::max();
  if (before == nullptr) before = &grants_.emplace_back();
  *before = {{granted.owner, until, step.event}, granted.lock, service, step.node};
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
  Grant* grant = find_where(grants_, [&](const Grant& each) {
    return each.lock == extended.lock && each.service == service_of(step.node) && each.holder == extended.owner;
  });
  if (grant != nullptr) grant->until = std::max(grant->until, step.now + extended.lease);
}

void GrantChecker::on_freed(const LockStep& step, const Freed& freed) {
  const auto* free = step.received<Free>();
  const Owner asked = free == nullptr ? freed.asked : free->owner;
  const Grant* grant = find_where(
      grants_, [&](const Grant& each) { return each.lock == freed.lock && each.service == service_of(step.node); });
  const bool anothers = grant != nullptr && grant->by == step.node && grant->excludes(asked, step.now);
  step.check(Claim::release_frees_own, freed.owner == asked && !anothers, [&] {
    return cited(step.world, "{} releases {} on behalf of {}, but {} holds it", step.node, CitedKey{freed.lock},
                 asked.client, anothers ? grant->holder.client : freed.client);
  });
  // A replaced primary cannot free its successor's grants.
  if (grant != nullptr && (grant->by == step.node || grant->holder == asked)) end_grant(step.node, freed.lock);
}

void GrantChecker::on_expired(const LockStep& step, const Expired& expired) {
  step.reach(Claim::lease_expired, true);
  if (!replaced(step.node)) return end_grant(step.node, expired.lock);
  // The grant may live on at the successor, but what this server frees from now on is another lease.
  for (Grant& grant : grants_)
    if (grant.by == step.node && grant.lock == expired.lock) grant.by = no_node;
}

void GrantChecker::on_takeover(NodeId server) {
  primary_ = server;
  // As a replica, it may have ended leases without reporting it.
  for (Grant& grant : grants_)
    if (grant.by == server) grant.by = no_node;
}

void GrantChecker::recall(Remembered& memory) const {
  memory.note_values("primary", primary_);
  for (const Grant& each : grants_)
    memory.note_values("grant", each.lock, each.service, each.holder, each.until, each.by);
  for (const auto& [lock, fence] : tokens_) memory.note_values("token", lock, fence.token(), fence.holder());
}

void GrantChecker::end_grant(NodeId server, const std::string& lock) {
  const NodeId service = service_of(server);
  std::erase_if(grants_, [&](const Grant& grant) { return grant.lock == lock && grant.service == service; });
}

}  // namespace orrery::locking
