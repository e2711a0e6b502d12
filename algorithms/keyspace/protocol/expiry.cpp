// Implements expiration times. A command gives one either as a Duration, or as a *deadline* in milliseconds, which has
// the range that Redis accepts. The index `endings` orders the keys by when they expire.
#include <chrono>
#include <utility>

#include "algorithms/keyspace/protocol/keyspace.hpp"

namespace orrery::keyspace {
namespace {

constexpr std::size_t time_bytes = 8;

constexpr std::int64_t unix_ms_of(Wall at) {
  return std::chrono::floor<std::chrono::milliseconds>(at.time_since_epoch()).count();
}

std::string ending_of(Wall ends, std::string_view key) {
  const std::uint64_t ordered = static_cast<std::uint64_t>(ends.time_since_epoch().count()) ^ std::uint64_t{1} << 63U;
  std::string bytes;
  for (std::size_t left = time_bytes; left > 0; --left) bytes += static_cast<char>(ordered >> (8 * (left - 1)) & 0xffU);
  return bytes.append(key);
}

/// Returns nothing if the deadline overflows.
std::optional<std::int64_t> requested_deadline(const Command& command, Wall now) {
  if (command.verb == Verb::set_until || command.verb == Verb::expire_at) return command.number;
  std::int64_t deadline = 0;
  if (__builtin_add_overflow(unix_ms_of(now), command.number, &deadline)) return std::nullopt;
  return deadline;
}

bool may_replace_deadline(Condition condition, std::optional<std::int64_t> current, std::int64_t wanted) {
  switch (condition) {
    case Condition::persistent:
      return !current;
    case Condition::expiring:
      return current.has_value();
    case Condition::later:
      return current && wanted > *current;
    case Condition::earlier:
      return !current || wanted < *current;
    case Condition::expiring_earlier:
      return current && wanted < *current;
    default:
      return true;
  }
}

}  // namespace

Result Keyspace::set_with_deadline(const Command& command, Wall now) {
  const std::optional<std::int64_t> deadline = requested_deadline(command, now);
  if (!deadline) return {Result::Kind::invalid_expiry};
  Result result = set(command, now);
  if (result.kind == Result::Kind::done) set_deadline(command.key, *deadline, now);
  return result;
}

Result Keyspace::expire(const Command& command, Wall now) {
  if (items.find(command.key) == nullptr) return number_result(0);
  if (command.life <= Duration(0))
    remove(command.key);
  else
    set_life(mutant(Mutant::watch_misses_expire) ? items.write(command.key) : write(command.key), command.life, now);
  return number_result(1);
}

Result Keyspace::expire_with_deadline(const Command& command, Wall now) {
  const std::optional<std::int64_t> deadline = requested_deadline(command, now);
  if (!deadline) return {Result::Kind::invalid_expiry};
  const Item* const item = items.find(command.key);
  if (item == nullptr) return number_result(0);
  std::optional<std::int64_t> current = deadline_of(*item);
  if (mutant(Mutant::gt_expires_persistent_key) && command.condition == Condition::later) current = current.value_or(0);
  if (!may_replace_deadline(command.condition, current, *deadline)) return number_result(0);
  set_deadline(command.key, *deadline, now);
  return number_result(1);
}

Result Keyspace::persist(const Command& command) {
  const Item* const item = items.find(command.key);
  if (item == nullptr || !item->ends) return number_result(0);
  set_end(write(command.key), std::nullopt);
  return number_result(1);
}

Result Keyspace::expiry_of(const Command& command, Wall now) const {
  const Item* const item = items.find(command.key);
  if (item == nullptr) return number_result(-2);
  const std::optional<std::int64_t> deadline = deadline_of(*item);
  if (!deadline || !item->ends) return number_result(-1);
  if (command.verb == Verb::expiry_time) return number_result(*deadline);
  if (long_expiries.find(item->key) != nullptr) return number_result(*deadline - unix_ms_of(now));
  return number_result(std::chrono::ceil<std::chrono::milliseconds>(*item->ends - now).count());
}

std::optional<std::int64_t> Keyspace::deadline_of(const Item& item) const {
  if (!item.ends) return std::nullopt;
  const LongExpiry* const exact = long_expiries.find(item.key);
  return exact != nullptr ? exact->unix_ms : unix_ms_of(*item.ends);
}

void Keyspace::set_deadline(const std::string& key, std::int64_t unix_ms, Wall now) {
  if (unix_ms <= unix_ms_of(now)) return remove(key);
  if (unix_ms <= unix_ms_of(Wall::max())) return set_end(write(key), Wall(std::chrono::milliseconds(unix_ms)));
  set_end(write(key), Wall::max());
  if (!mutant(Mutant::long_expiry_shortened)) long_expiries.write(key).unix_ms = unix_ms;
}

/// Saturates at the maximum time.
void Keyspace::set_life(Item& item, Duration life, Wall now) {
  set_end(item, now > Wall::max() - life ? Wall::max() : now + life);
}

void Keyspace::set_end(Item& item, std::optional<Wall> ends) {
  if (item.ends) {
    endings.erase(ending_of(*item.ends, item.key));
    long_expiries.erase(item.key);
  }
  item.ends = ends;
  if (ends) endings.write(ending_of(*ends, item.key));
}

bool Keyspace::is_over(std::string_view key, Wall now) const {
  const Item* const item = endings.size() == 0 ? nullptr : items.find(key);
  if (item == nullptr || !item->ends) return false;
  return mutant(Mutant::expires_late) ? *item->ends < now : *item->ends <= now;
}

std::optional<std::string> Keyspace::first_over(Wall now) const {
  if (endings.first() == nullptr) return std::nullopt;
  std::string key = endings.first()->key.substr(time_bytes);
  return is_over(key, now) ? std::optional(std::move(key)) : std::nullopt;
}

void Keyspace::sweep(Wall now, std::uint64_t most) {
  for (; most > 0; --most) {
    const std::optional<std::string> key = first_over(now);
    if (!key) return;
    remove(*key);
  }
}

}  // namespace orrery::keyspace
