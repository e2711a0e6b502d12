// A connection's idle time counts from its last segment, but at most from the start of the fault, so runs without such
// a fault keep no record of segments.
#include "tools/intercept/linux/net/middlebox.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace orrery::programs {
namespace {

bool covers_peer(const MachineFault& fault, const ConnectionId& connection) {
  return fault.names.empty() || std::ranges::find(fault.names, connection.peer) != fault.names.end();
}

}  // namespace

void Middlebox::begin(const MachineFault& fault) {
  if (fault.kind == MachineFault::Kind::tcp_reset) resets_.push_back(fault);
  if (fault.kind == MachineFault::Kind::tcp_truncate) truncations_.push_back(fault);
  if (fault.kind == MachineFault::Kind::tcp_drop_idle) idle_limits_.push_back(fault);
  has_new_fault_ = true;
}

void Middlebox::end(std::uint64_t key) {
  const auto has_key = [key](const MachineFault& each) { return each.key == key; };
  std::erase_if(truncations_, has_key);
  std::erase_if(idle_limits_, has_key);
  if (idle_limits_.empty()) last_segment_.clear();
}

Monotonic Middlebox::expiry_of(const ConnectionId& connection, Monotonic last_segment) const {
  Monotonic expiry = Monotonic::max();
  for (const MachineFault& limit : idle_limits_)
    if (covers_peer(limit, connection)) expiry = std::min(expiry, last_segment + limit.idle);
  return expiry;
}

Monotonic Middlebox::next_time() const {
  Monotonic next = has_new_fault_ ? Monotonic::min() : Monotonic::max();
  for (const auto& [connection, last] : last_segment_) next = std::min(next, expiry_of(connection, last));
  return next;
}

void Middlebox::note_idle_limits(const ConnectionId& connection) {
  for (const MachineFault& limit : idle_limits_)
    if (covers_peer(limit, connection)) applied_.insert(limit.key);
}

void Middlebox::drop_idle_connections(const Tcp& tcp, Monotonic now) {
  const auto has_expired = [&](const auto& each) { return expiry_of(each.first, each.second) <= now; };
  for (const auto& each : last_segment_)
    if (has_expired(each) && tcp.has(each.first) && dropped_.insert(each.first).second)
      hits_.push_back({each.first.peer, "dropped as idle"});
  std::erase_if(last_segment_, has_expired);
}

std::vector<ConnectionId> Middlebox::update(std::vector<ConnectionId> established, const Tcp& tcp, Monotonic now) {
  drop_idle_connections(tcp, now);
  std::erase_if(established, [this](const ConnectionId& each) { return has_dropped(each); });
  if (std::exchange(has_new_fault_, false) && !idle_limits_.empty())
    for (const ConnectionId& connection : established) {
      last_segment_.try_emplace(connection, now);
      note_idle_limits(connection);
    }

  std::vector<ConnectionId> to_reset;
  for (const MachineFault& fault : std::exchange(resets_, {})) {
    std::vector<ConnectionId> candidates;
    for (const ConnectionId& connection : established)
      if (covers_peer(fault, connection)) candidates.push_back(connection);
    if (candidates.empty()) continue;
    const ConnectionId victim = candidates[fault.seed % candidates.size()];
    std::erase(established, victim);
    to_reset.push_back(victim);
    applied_.insert(fault.key);
    hits_.push_back({victim.peer, "reset"});
  }
  return to_reset;
}

bool Middlebox::forwards(const ConnectionId& connection, Monotonic now) {
  if (has_dropped(connection)) return false;
  if (!idle_limits_.empty()) last_segment_[connection] = now;
  note_idle_limits(connection);
  return true;
}

std::optional<std::size_t> Middlebox::truncates(const ConnectionId& connection, std::size_t size) {
  const auto fault =
      std::ranges::find_if(truncations_, [&](const MachineFault& each) { return covers_peer(each, connection); });
  if (fault == truncations_.end()) return std::nullopt;
  const std::size_t kept = fault->seed % size;
  applied_.insert(fault->key);
  truncations_.erase(fault);
  hits_.push_back({connection.peer, fmt::format("reset after {} of {} bytes", kept, size)});
  return kept;
}

bool Middlebox::may_have_dropped(const Segment& incoming) const {
  return std::ranges::any_of(dropped_, [&](const ConnectionId& each) {
    return each.number == incoming.number && each.opened_here != incoming.by_opener;
  });
}

}  // namespace orrery::programs
