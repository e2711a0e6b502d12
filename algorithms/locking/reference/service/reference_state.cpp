// Both sides are reduced to the same plain list, which is compared and, if it differs, printed.
#include "algorithms/locking/reference/service/reference_state.hpp"

#include <algorithm>
#include <cstdint>
#include <vector>

#include <fmt/format.h>

#include "algorithms/locking/invariants/find_where.hpp"

namespace orrery::locking::reference {

namespace {

/// A holder, waiter, key or owner of a lock.
struct Claimant {
  kv::SessionId session{};
  Mode mode{};
  Token token{};  ///< 0: it is waiting
  std::uint64_t count = 1;
  bool operator==(const Claimant&) const = default;
};

std::vector<Claimant> claimants_of(const Service& model, const std::string& lock) {
  std::vector<Claimant> all;
  for (const Service::Ticket& each : model.tickets)
    if (each.take.lock == lock) all.push_back({each.asker.session, each.take.mode, each.token, each.count});
  const auto named = model.nodes.find(lock);
  if (named == model.nodes.end()) return all;
  const Service::Node& node = named->second;
  for (const ChildKey& key : node.keys) all.push_back({key.session, key.mode, key.created});
  if (node.owner.client != no_node) all.push_back({node.owner, Mode::exclusive, node.index});
  return all;
}

std::vector<Claimant> claimants_of(const LockServer& server, const std::string& lock) {
  std::vector<Claimant> all;
  if (const LockTable* table = server.lock_table()) {
    const LockRecord* record = table->locks.find(lock);
    if (record == nullptr) return all;
    for (const LockHolder& each : record->holders) all.push_back({each.session, each.mode, each.token, each.count});
    for (const LockWaiter& each : record->queue) all.push_back({each.session, each.mode});
  } else if (const ParentKey* parent = server.key_table()->parents.find(lock)) {
    for (const OrderedKey& each : parent->children) all.push_back({each.key.session, each.key.mode, each.key.created});
    if (parent->owned != Token{}) all.push_back({parent->owner, Mode::exclusive, parent->owned});
  }
  return all;
}

std::string claimants_text(const std::vector<Claimant>& all, const WorldView& world) {
  std::string text;
  for (const Claimant& each : all)
    text +=
        fmt::format("{}{} ({}, {}{})", text.empty() ? "" : ", ", world.name(each.session.client), name_of(each.mode),
                    each.token == Token{} ? "waiting" : fmt::format("token {}", each.token.value),
                    each.count == 1 ? "" : fmt::format(", acquired {} times", each.count));
  return text.empty() ? "nobody" : text;
}

/// The number of the lock-delay that is in force; 0: none.
std::uint64_t delay_in_table(const LockServer& server, const std::string& lock) {
  if (const LockTable* table = server.lock_table()) {
    const LockRecord* record = table->locks.find(lock);
    return record == nullptr ? 0 : record->delay;
  }
  const ParentKey* parent = server.key_table()->parents.find(lock);
  return parent == nullptr ? 0 : parent->delay;
}

}  // namespace

std::optional<Departure> compare_sessions(const Service& model, const LockServer& server, const WorldView& world) {
  const auto departure = [&](std::string_view verb, kv::SessionId id, const std::string& rest) {
    return Departure{Rule::sessions_follow_log,
                     fmt::format("{} the session of {}{}", verb, world.name(id.client), rest)};
  };
  for (const auto& each : model.sessions) {
    const Service::Session& due = each.second;
    const LockSession* open = server.sessions().find(each.first);
    if (open == nullptr)
      return departure(
          "has ended", each.first,
          fmt::format(", but the log has no expiry after entry {}, which keeps it open", due.changed.value));
    if (open->renewals != due.renewals || open->left != due.left || open->ttl != due.ttl)
      return departure(
          "records", each.first,
          fmt::format(" as renewed {} times with {} of {} left; according to the log, {} times with {} of {}",
                      open->renewals, print_duration(open->left), print_duration(open->ttl), due.renewals,
                      print_duration(due.left), print_duration(due.ttl)));
  }
  if (server.sessions().all->size() == model.sessions.size()) return std::nullopt;
  for (const LockSession& open : *server.sessions().all)
    if (!model.sessions.contains(open.id))
      return departure("keeps", open.id, ", which is not open according to the log");
  return std::nullopt;
}

std::optional<Departure> compare_delay(const Service& model, const LockServer& server, const std::string& lock) {
  const Service::Delay* due =
      find_where(model.delays, [&](const Service::Delay& each) { return each.in_force && each.lock == lock; });
  if (delay_in_table(server, lock) == (due == nullptr ? 0 : due->number)) return std::nullopt;
  return Departure{Rule::delay_ends_on_time,
                   due == nullptr ? fmt::format("keeps {} under a lock-delay, but the log has none in force", lock)
                                  : fmt::format("does not keep {} under the lock-delay that began with entry {}", lock,
                                                due->began.value)};
}

std::optional<Departure> compare_lock(const Service& model, const LockServer& server, const std::string& lock,
                                      Rule rule, const WorldView& world) {
  const std::vector<Claimant> due = claimants_of(model, lock);
  const std::vector<Claimant> has = claimants_of(server, lock);
  if (has == due) return std::nullopt;
  const auto first = std::ranges::mismatch(has, due);
  const bool left_waiting = rule != Rule::grants_what_is_free && has.size() == due.size() &&
                            first.in1->session == first.in2->session && first.in1->token == Token{};
  return Departure{left_waiting ? Rule::wakes_who_waits : rule,
                   fmt::format("lists {} for {}; according to the log, {}", claimants_text(has, world), lock,
                               claimants_text(due, world))};
}

}  // namespace orrery::locking::reference
