// Implements the transactions and the basic commands of a keyspace. An expired key is removed before a transaction
// accesses it. Each batch also removes some other expired keys, so that keys that are never accessed again are
// reclaimed too.
#include "algorithms/keyspace/protocol/keyspace.hpp"

#include <algorithm>
#include <charconv>
#include <limits>
#include <map>
#include <utility>

#include "algorithms/keyspace/protocol/resp_replies.hpp"
#include "algorithms/kv/commands.hpp"

namespace orrery::keyspace {
namespace {

using Kind = Result::Kind;

/// A batch removes this many expired keys, plus two per command, which is more than it can create.
constexpr std::uint64_t swept_at_least = 16;
/// Starts the second version of the encoding. The first starts with the number of keys, which is never this large.
constexpr std::uint64_t extended_encoding = std::numeric_limits<std::uint64_t>::max();

std::size_t slot_of(std::string_view key) { return mix(name_hash(key), 0) % 256; }

bool is_met(const Command& command, const Item* item) {
  switch (command.condition) {
    case Condition::absent:
      return item == nullptr;
    case Condition::present:
      return item != nullptr;
    case Condition::equal:
      return item != nullptr && item->value == command.expected;
    default:
      return true;
  }
}

/// Charges the result to the budget, or replaces it with an error if it does not fit.
Result within(Budget& budget, Result result) {
  if (std::ssize(result.text) > budget.reply_bytes) return encoded_result(resp::error(reply_too_large));
  budget.reply_bytes -= std::ssize(result.text);
  return result;
}

Result time_result(Wall now) {
  const auto seconds = std::chrono::floor<std::chrono::seconds>(now.time_since_epoch());
  const auto micros = std::chrono::floor<std::chrono::microseconds>(now.time_since_epoch()) - seconds;
  return encoded_result(resp::array(2) + resp::bulk(std::to_string(seconds.count())) +
                        resp::bulk(std::to_string(micros.count())));
}

/// REQUIRES: kv::is_command(message).
Command command_of(const Message& message) {
  if (const auto* get = message.as<kv::Get>()) return {Verb::get, get->key};
  if (const auto* put = message.as<kv::Put>()) return {Verb::set, put->key, put->value};
  if (const auto* append = message.as<kv::AppendTo>()) return {Verb::append, append->key, append->value};
  if (const auto* cas = message.as<kv::Cas>())
    return {Verb::set, cas->key, cas->value, Condition::equal, cas->expected};
  return {Verb::erase, message.as<kv::Delete>()->key};
}

Message kv_result(const Command& command, Result result) {
  if (command.verb == Verb::get) return Message::of(kv::Value{result.kind == Kind::text, std::move(result.text)});
  if (command.verb == Verb::erase) return Message::of(kv::Deleted{result.number == 1});
  if (command.condition == Condition::equal) return Message::of(kv::Swapped{result.kind == Kind::done});
  return Message::of(kv::Done{});
}

}  // namespace

std::optional<std::int64_t> integer_in(std::string_view text) {
  std::int64_t value = 0;
  std::from_chars(text.data(), text.data() + text.size(), value);
  return std::to_string(value) == text ? std::optional(value) : std::nullopt;
}

bool Keyspace::understands(const Message& command) { return command.as<Batch>() != nullptr || kv::is_command(command); }

template <class Answering>
Answers Keyspace::answer_what_fits(std::span<const Transaction> transactions, const Answering& answer) const {
  Answers all;
  all.answers.reserve(transactions.size());
  const Budget full;
  Budget room;
  bool ends_early = false;
  for (const Transaction& transaction : transactions) {
    ends_early = ends_early || std::ranges::count(transaction.commands, Condition::reply_room, &Command::condition) > 0;
    if (ends_early && full.reply_bytes - room.reply_bytes >= reply_room_bytes) break;
    const std::uint64_t bytes = bytes_read_by(transaction);
    if (bytes > answer_bytes_max) {
      all.answers.push_back({true, {{Kind::too_large}}});
      continue;
    }
    if (static_cast<std::int64_t>(bytes) > room.reply_bytes || room.script_steps <= 0) break;
    // Each transaction starts with a full budget, so that its result does not depend on the others in its batch.
    Budget left;
    all.answers.push_back(answer(transaction, left));
    room.reply_bytes -= std::max(static_cast<std::int64_t>(bytes), full.reply_bytes - left.reply_bytes);
    room.script_steps -= full.script_steps - left.script_steps;
  }
  return all;
}

std::uint64_t Keyspace::bytes_read_by(const Transaction& transaction) const {
  constexpr std::uint64_t of_a_number = 20;
  std::uint64_t bytes = 0;
  std::map<std::string_view, std::uint64_t> grown;  // growth from the transaction's own earlier writes
  for (const Command& command : transaction.commands) {
    if (command.verb == Verb::get) {
      const Item* const item = items.find(command.key);
      const auto own = grown.find(command.key);
      bytes += (item == nullptr ? 0 : item->value.size()) + (own == grown.end() ? 0 : own->second);
    } else if (&command != &transaction.commands.back()) {
      grown[command.key] += command.value.size() + of_a_number;
    }
  }
  return bytes;
}

Message Keyspace::apply(const Message& command) {
  const auto* batch = command.as<Batch>();
  if (batch == nullptr) {
    const Transaction one{{}, {command_of(command)}};
    Budget budget;
    return kv_result(one.commands.front(), std::move(carry_out(one, Wall::min(), budget).results.front()));
  }
  std::uint64_t commands = 0;
  Answers all = answer_what_fits(batch->transactions, [&](const Transaction& transaction, Budget& budget) {
    commands += transaction.commands.size();
    return carry_out(transaction, batch->now, budget);
  });
  sweep(batch->now, swept_at_least + 2 * commands);
  return Message::of(std::move(all));
}

Answer Keyspace::carry_out(const Transaction& transaction, Wall now, Budget& budget) {
  for (const Watched& watched : transaction.watched)
    if (is_over(watched.key, now) && !mutant(Mutant::exec_ignores_expiry)) remove(watched.key);
  if (!is_unchanged(transaction)) return {true};
  Answer answer;
  answer.results.reserve(transaction.commands.size());
  for (const Command& command : transaction.commands)
    answer.results.push_back(within(budget, execute(command, now, budget)));
  return answer;
}

Result Keyspace::execute(const Command& command, Wall now, Budget& budget) {
  if (reads_all_keys(command.verb) && !mutant(Mutant::expired_keys_listed))
    sweep(now, std::numeric_limits<std::uint64_t>::max());
  if (is_over(command.key, now)) remove(command.key);
  switch (command.verb) {
    case Verb::set:
      return set(command, now);
    case Verb::set_for:
    case Verb::set_until:
      return set_with_deadline(command, now);
    case Verb::erase:
      return erase(command);
    case Verb::add:
      return add(command);
    case Verb::append:
      return append(command);
    case Verb::expire:
      return expire(command, now);
    case Verb::expire_in:
    case Verb::expire_at:
      return expire_with_deadline(command, now);
    case Verb::persist:
      return persist(command);
    case Verb::lock:
      return lock(command, now);
    case Verb::flush:
      return flush();
    case Verb::eval:
    case Verb::eval_sha:
      return eval(command, now, budget);
    case Verb::script_load:
      return load_script(command);
    case Verb::script_flush:
      scripts = {};
      return {Kind::done};
    default:
      return look(command, now);
  }
}

std::optional<Answers> Keyspace::read(std::span<const Transaction> transactions, Wall now) const {
  const auto changes = [&](const Command& command) {
    return !only_reads(command.verb) || (is_over(command.key, now) && !mutant(Mutant::read_ignores_expiry)) ||
           (reads_all_keys(command.verb) && first_over(now));
  };
  for (const Transaction& transaction : transactions)
    if (std::ranges::any_of(transaction.commands, changes) ||
        std::ranges::any_of(transaction.watched, [&](const Watched& watched) { return is_over(watched.key, now); }))
      return std::nullopt;
  return answer_what_fits(transactions, [&](const Transaction& transaction, Budget& budget) {
    Answer answer{!is_unchanged(transaction)};
    for (const Command& command : transaction.commands)
      if (!answer.aborted) answer.results.push_back(within(budget, look(command, now)));
    return answer;
  });
}

bool Keyspace::is_unchanged(const Transaction& transaction) const {
  return std::ranges::all_of(transaction.watched,
                             [&](const Watched& watched) { return revision_of(watched.key) == watched.revision; });
}

Revision Keyspace::revision_of(std::string_view key) const {
  const Item* const item = items.find(key);
  return item != nullptr ? item->changed : (*removals)[slot_of(key)];
}

Result Keyspace::look(const Command& command, Wall now) const {
  const Item* const item = items.find(command.key);
  switch (command.verb) {
    case Verb::exists:
      return number_result(item != nullptr ? 1 : 0);
    case Verb::length:
      return number_result(item != nullptr ? std::ssize(item->value) : 0);
    case Verb::time_to_live:
    case Verb::expiry_time:
      return expiry_of(command, now);
    case Verb::revision:
      return number_result(static_cast<std::int64_t>(revision_of(command.key).value));
    case Verb::count:
      return number_result(static_cast<std::int64_t>(items.size()));
    case Verb::time:
      return time_result(now);
    case Verb::keys:
    case Verb::scan:
      return list_keys(command);
    case Verb::script_exists:
      return number_result(scripts.find(command.value) != nullptr ? 1 : 0);
    default:
      ENSURE(command.verb == Verb::get);
      return item == nullptr ? Result{} : Result{Kind::text, 0, item->value};
  }
}

Result Keyspace::set(const Command& command, Wall now) {
  if (!is_met(command, items.find(command.key))) return {};
  Item& item = write(command.key);
  item.value = command.value;
  if (command.keeps_life) return {Kind::done};
  if (command.life > Duration(0))
    set_life(item, command.life, now);
  else if (!mutant(Mutant::set_keeps_expiry))
    set_end(item, std::nullopt);
  return {Kind::done};
}

Result Keyspace::erase(const Command& command) {
  const Item* const item = items.find(command.key);
  if (item == nullptr || (!is_met(command, item) && !mutant(Mutant::unlock_ignores_owner))) return number_result(0);
  remove(command.key);
  return number_result(1);
}

Result Keyspace::add(const Command& command) {
  const Item* const item = items.find(command.key);
  const std::optional<std::int64_t> before = item == nullptr ? 0 : integer_in(item->value);
  if (!before) return {Kind::not_a_number};
  std::int64_t sum = 0;
  if (__builtin_add_overflow(*before, command.number, &sum) && !mutant(Mutant::incr_wraps)) return {Kind::overflow};
  Item& own = write(command.key);
  own.value = std::to_string(sum);
  if (mutant(Mutant::incr_clears_expiry)) set_end(own, std::nullopt);
  return number_result(sum);
}

Result Keyspace::append(const Command& command) {
  const Item* const item = items.find(command.key);
  if (item != nullptr && item->value.size() + command.value.size() > value_bytes_max) return {Kind::too_large};
  return number_result(std::ssize(write(command.key).value.append(command.value)));
}

/// A fencing token is a revision, so each one is greater than all earlier tokens of any lock.
Result Keyspace::lock(const Command& command, Wall now) {
  const Item* const item = items.find(command.key);
  if (item != nullptr && item->value != command.value) return {};
  const Revision held = item != nullptr && !mutant(Mutant::renewal_changes_token) ? item->token : Revision{};
  Item& own = write(command.key);
  own.value = command.value;
  own.token = held > Revision{} ? held : revision;
  set_life(own, command.life, now);
  return number_result(static_cast<std::int64_t>(own.token.value));
}

Result Keyspace::flush() {
  items = {};
  endings = {};
  long_expiries = {};
  removals.write().fill(++revision);
  if (mutant(Mutant::flush_resets_tokens)) revision = {};
  return {Kind::done};
}

Item& Keyspace::write(const std::string& key) {
  Item& item = items.write(key);
  item.changed = ++revision;
  item.token = {};
  return item;
}

void Keyspace::remove(const std::string& key) {
  set_end(items.write(key), std::nullopt);
  items.erase(key);
  ++revision;
  if (!mutant(Mutant::watch_misses_removal)) removals.write()[slot_of(key)] = revision;
}

void encode(Sink& sink, const Keyspace& keyspace) {
  if (keyspace.long_expiries.size() + keyspace.scripts.size() > 0) {
    orrery::encode(sink, extended_encoding);
    encode(sink, keyspace.long_expiries);
    encode(sink, keyspace.scripts);
  }
  encode(sink, keyspace.items);
  encode(sink, keyspace.endings);
  orrery::encode(sink, keyspace.removals);
  orrery::encode(sink, keyspace.revision);
}

void decode(ByteSource& source, Keyspace& keyspace) {
  std::uint64_t count = 0;
  orrery::decode(source, count);
  keyspace.long_expiries = {};
  keyspace.scripts = {};
  if (count == extended_encoding) {
    decode(source, keyspace.long_expiries);
    decode(source, keyspace.scripts);
    count = decode_count(source);
  }
  keyspace.items.decode_records(source, count);
  decode(source, keyspace.endings);
  orrery::decode(source, keyspace.removals);
  orrery::decode(source, keyspace.revision);
  if (is_on(keyspace.mutants, Mutant::snapshot_drops_scripts)) keyspace.scripts = {};
}

}  // namespace orrery::keyspace
