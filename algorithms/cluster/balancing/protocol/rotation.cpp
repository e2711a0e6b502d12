// The picks of random, round robin and smooth weighted round robin: what each does is a few lines; the headers say why.
#include "algorithms/cluster/balancing/protocol/rotation.hpp"

#include <algorithm>

#include "algorithms/process/ensure.hpp"

namespace orrery::balancing {

Slot Random::pick(const Hosts& hosts, const Occasion&, Dice& dice) {
  const std::vector<Slot>& among = hosts.candidates;
  if (hosts.equal) return among[dice.below(static_cast<std::uint32_t>(among.size()))];
  std::uint32_t sum = 0;
  for (const Slot slot : among) sum += hosts[slot].weight;
  std::uint32_t at = dice.below(sum);
  for (const Slot slot : among) {
    if (at < hosts[slot].weight) return slot;
    at -= hosts[slot].weight;
  }
  return among.back();
}

Slot RoundRobin::pick(const Hosts& hosts, const Occasion&, Dice&) {
  const std::vector<Slot>& among = hosts.candidates;
  const auto at = std::lower_bound(among.begin(), among.end(), next);
  const Slot picked = at == among.end() ? among.front() : *at;
  next = picked + 1;
  return picked;
}

std::optional<Slot> SmoothWeightedRoundRobin::pick(const Hosts& hosts, const Occasion& occasion, Dice&) {
  return pick_among(hosts, hosts.candidates, occasion.now);
}

void SmoothWeightedRoundRobin::begin_anew(const Hosts& hosts) {
  if (changes != hosts.changes) {
    current.clear();
    failures.clear();
  }
  changes = hosts.changes;
  current.resize(hosts.all.size());
}

bool SmoothWeightedRoundRobin::shunned(Slot slot, Monotonic now) const {
  if (failures.empty()) return false;
  const Failures& each = failures[slot];
  return each.fails >= rules.max_fails && now - each.checked <= rules.fail_timeout;
}

std::uint32_t SmoothWeightedRoundRobin::effective(const Hosts& hosts, Slot slot) const {
  const std::uint32_t weight = hosts[slot].weight;
  return failures.empty() ? weight : weight - std::min(weight, failures[slot].lowered);
}

std::optional<Slot> SmoothWeightedRoundRobin::pick_among(const Hosts& hosts, const std::vector<Slot>& among,
                                                         Monotonic now, const Rules& protocol) {
  ENSURE(!among.empty());
  begin_anew(hosts);
  if (!failures.empty()) now = coarse(now);
  std::int64_t total = 0;
  std::optional<Slot> best;
  for (const Slot slot : among) {
    if (shunned(slot, now)) continue;
    const std::uint32_t weight = effective(hosts, slot);
    current[slot] += weight;
    total += weight;
    if (!failures.empty()) failures[slot].lowered -= std::min(failures[slot].lowered, whole_weight);
    if (!best || current[slot] > current[*best]) best = slot;
  }
  if (!best) return best;
  current[*best] = protocol.counter_after_choice(current[*best], total);
  if (!failures.empty() && now - failures[*best].checked > rules.fail_timeout) failures[*best].checked = now;
  return best;
}

bool SmoothWeightedRoundRobin::ended(const Hosts& hosts, Slot slot, bool good, Monotonic now) {
  if (rules.max_fails == 0 || hosts.all.size() == 1) return false;
  begin_anew(hosts);
  if (good) {
    if (!failures.empty() && failures[slot].accessed < failures[slot].checked) failures[slot].fails = 0;
    return false;
  }
  now = coarse(now);
  failures.resize(hosts.all.size());
  Failures& each = failures[slot];
  const bool was_skipped = shunned(slot, now) && each.accessed == each.checked;  // not just for one trial request
  ++each.fails;
  each.accessed = each.checked = now;
  const std::uint32_t weight = hosts[slot].weight;
  each.lowered = std::min(weight, each.lowered + weight / whole_weight / rules.max_fails * whole_weight);
  return !was_skipped && shunned(slot, now);
}

}  // namespace orrery::balancing
