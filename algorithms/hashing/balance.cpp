// Balance: sums over members, and the two answers to how large an arc share gets.
#include "algorithms/hashing/balance.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <string_view>
#include <utility>

#include "algorithms/process/ensure.hpp"
#include "algorithms/process/math.hpp"

namespace orrery::hashing {
namespace {

/// The members of each zone. One without a zone is alone in its own.
std::vector<std::vector<Slot>> slots_by_zone(const Members& members) {
  std::map<std::pair<std::string_view, Slot>, std::vector<Slot>> by_name;
  for (const Slot slot : members.live())
    by_name[{members[slot].zone, members[slot].zone.empty() ? slot : 0}].push_back(slot);
  std::vector<std::vector<Slot>> zones;
  zones.reserve(by_name.size());
  for (auto& [name, slots] : by_name) zones.push_back(std::move(slots));
  return zones;
}

}  // namespace

Balance balance_of(const Members& members, std::span<const std::uint64_t> loads) {
  ENSURE(loads.size() >= members.slots());
  Balance balance;
  balance.members = members.count();
  for (const Slot slot : members.live()) balance.keys += loads[slot];
  ENSURE(balance.keys > 0);
  const auto keys = static_cast<double>(balance.keys);
  const double weights = members.weight_sum();
  bool first = true;
  for (const Slot slot : members.live()) {
    const auto load = static_cast<double>(loads[slot]);
    const double fair = keys * (members[slot].weight / weights);
    balance.max_over_mean = std::max(balance.max_over_mean, load * balance.members / keys);
    balance.max_over_fair = std::max(balance.max_over_fair, load / fair);
    balance.min_over_fair = first ? load / fair : std::min(balance.min_over_fair, load / fair);
    balance.chi_square += (load - fair) * (load - fair) / fair;
    first = false;
  }
  return balance;
}

std::vector<std::uint64_t> loads_of(const Members& members, std::span<const Slot> holders) {
  std::vector<std::uint64_t> loads(members.slots());
  for (const Slot slot : holders) ++loads.at(slot);
  return loads;
}

double moved_share(std::span<const Slot> before, std::span<const Slot> after) {
  ENSURE(before.size() == after.size());
  if (before.empty()) return 0;
  std::uint64_t moved = 0;
  for (std::size_t i = 0; i < before.size(); ++i) moved += before[i] == after[i] ? 0U : 1U;
  return static_cast<double>(moved) / static_cast<double>(before.size());
}

std::vector<double> ideal_shares(const Members& members, std::uint32_t replicas) {
  ENSURE(members.count() > 0 && replicas > 0);
  const std::uint32_t copies = std::min(replicas, members.count());
  const std::vector<std::vector<Slot>> zones = slots_by_zone(members);
  std::vector<double> shares(members.slots());
  // Gives each member all keys for every `full_weight` of its weight, within the limits. Returns the copies per key.
  const auto fill = [&](double full_weight) {
    for (const std::vector<Slot>& zone : zones) {
      double weight = 0;
      double held = 0;
      for (const Slot slot : zone) {
        weight += members[slot].weight;
        held += shares[slot] = std::min(1.0, members[slot].weight / full_weight);
      }
      // A zone has at most one copy of a key if there are enough zones, and otherwise at least one.
      if (zones.size() >= copies ? held > 1 : held < 1)
        for (const Slot slot : zone) shares[slot] = members[slot].weight / weight;
    }
    return std::accumulate(shares.begin(), shares.end(), 0.0);
  };
  double high = members.weight_sum();
  double low = copies == 1 ? high : 0;
  for (double middle = std::midpoint(low, high); middle > low && middle < high; middle = std::midpoint(low, high))
    (fill(middle) >= copies ? low : high) = middle;
  fill(high);
  return shares;
}

double ideal_moved_share(const Members& before, const Members& after, std::uint32_t replicas) {
  const std::vector<double> old_shares = ideal_shares(before, replicas);
  const std::vector<double> new_shares = ideal_shares(after, replicas);
  double gained = 0;
  for (const Slot slot : after.live()) {
    const std::optional<Slot> old = before.find(after[slot].name);
    gained += std::max(0.0, new_shares[slot] - (old ? old_shares[*old] : 0));
  }
  return gained / std::min(replicas, after.count());
}

double chi_square_limit(std::uint32_t degrees, double z) {
  ENSURE(degrees > 0);
  const double variance = 2.0 / (9.0 * degrees);
  const double root = 1 - variance + z * square_root(variance);
  return degrees * root * root * root;
}

double load_limit(double mean, double risk) {
  ENSURE(mean > 0 && risk > 0 && risk < 1);
  const double spent = natural_log(1 / risk);
  const auto suffices = [&](double x) { return x * natural_log(x / mean) - x + mean >= spent; };
  double low = mean;
  double high = 2 * mean + spent + 1;
  while (!suffices(high)) high *= 2;
  while (true) {
    const double middle = low + (high - low) / 2;
    if (middle <= low || middle >= high) return high;
    (suffices(middle) ? high : low) = middle;
  }
}

double ring_share_estimate(std::uint32_t nodes, std::uint32_t points) {
  ENSURE(nodes > 0 && points > 0);
  return 1 + square_root(2 * natural_log(nodes) / points);
}

double ring_share_limit(std::uint32_t nodes, std::uint32_t points, double risk) {
  ENSURE(nodes > 0 && points > 0 && risk > 0 && risk < 1);
  const double n = nodes;
  const double spent = natural_log(n / risk);  // n exp(-nV D) <= risk means nV D >= ln(n / risk)
  const auto suffices = [&](double x) {
    const double entropy = (n - 1) * natural_log((n - 1) / (n - x)) - natural_log(x);  // n D
    return points * entropy >= spent;
  };
  double low = 1;
  double high = n;
  while (true) {
    const double middle = low + (high - low) / 2;
    if (middle <= low || middle >= high) return high;
    (suffices(middle) ? high : low) = middle;
  }
}

}  // namespace orrery::hashing
