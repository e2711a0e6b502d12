// The requests and replies of a keyspace. One request is a batch of transactions, so that many clients can share a log
// entry. A transaction is a list of commands that execute atomically.
//
// These types are stored in journals. Their fields and the meaning of their values must never change: new behavior
// takes a new enumerator at the end of its list, which an older version fails to decode instead of misreading it.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/process/message.hpp"
#include "algorithms/process/types.hpp"

namespace orrery::keyspace {

/// Counts the changes of a keyspace.
using Revision = Ordinal<struct RevisionTag>;

enum class Verb : std::uint8_t {
  get,           ///< its value, or nothing
  exists,        ///< 1 or 0
  time_to_live,  ///< milliseconds; -1: no expiration; -2: no such key
  revision,      ///< a number that changes with each write, creation or removal of the key
  count,         ///< how many keys there are
  set,           ///< done, or nothing if the condition is false
  erase,         ///< 1, or 0 if there is no such key or the condition is false
  add,           ///< `number` to a decimal value; the sum
  append,        ///< the new length
  expire,        ///< sets the key's time to live; 1, or 0 if there is no such key
  persist,       ///< removes its expiration; 1, or 0 if it has none
  lock,          ///< acquires or renews the key for the owner `value`; its fencing token, or nothing

  length,         ///< of its value; 0 if there is no such key
  expiry_time,    ///< Unix time in milliseconds; -1: no expiration; -2: no such key
  time,           ///< the batch's `now`
  keys,           ///< all keys that match the glob pattern `value`
  scan,           ///< the next cursor, and about `number` of those keys from the decimal cursor `expected` on
  script_exists,  ///< 1 if the script with the SHA-1 digest `value` is cached, else 0

  set_for,       ///< like set; the key expires in `number` milliseconds
  set_until,     ///< like set; the key expires at the Unix time `number`, in milliseconds
  expire_in,     ///< like expire, in `number` milliseconds; 0 if the condition is false
  expire_at,     ///< the same, at a Unix time
  flush,         ///< removes all keys
  eval,          ///< caches and runs the script `value`. `expected` holds its packed arguments, `number` of them keys
  eval_sha,      ///< the same for the cached script with the digest `value`
  script_load,   ///< caches the script `value`; its digest
  script_flush,  ///< empties the script cache
};
[[nodiscard]] constexpr bool only_reads(Verb verb) {
  return verb < Verb::set || (verb > Verb::lock && verb < Verb::set_for);
}

enum class Condition : std::uint8_t {
  always,
  absent,
  present,
  equal,
  // For expire_in and expire_at. A key without an expiration time counts as expiring later than any other.
  persistent,        ///< NX
  expiring,          ///< XX
  later,             ///< GT
  earlier,           ///< LT
  expiring_earlier,  ///< XX LT
  /// For commands whose sender cannot predict the size of the reply. From this command's transaction on, the batch ends
  /// as soon as its replies have reached `reply_room_bytes`.
  reply_room,
};

struct Command {
  Verb verb{};
  std::string key{};
  std::string value{};
  Condition condition{};
  std::string expected{};  ///< for Condition::equal
  std::int64_t number = 0;
  Duration life{};          ///< time to live from the batch's `now`. For a set, 0: no expiration
  bool keeps_life = false;  ///< set: keeps the key's expiration time
  ORRERY_DESCRIBE_AS("KeyCommand", Command, verb, key, value, condition, expected, number, life, keeps_life);
};

struct Watched {
  std::string key;
  Revision revision{};
  ORRERY_DESCRIBE_AS("WatchedKey", Watched, key, revision);
};

/// Executed unless the revision of a watched key has changed.
struct Transaction {
  std::vector<Watched> watched;
  std::vector<Command> commands;
  ORRERY_DESCRIBE_AS("KeyTransaction", Transaction, watched, commands);
};

/// Answered by Answers.
struct Batch {
  Wall now{};  ///< by the sender's clock: a state machine has none
  std::vector<Transaction> transactions;
  ORRERY_DESCRIBE_AS("KeyBatch", Batch, now, transactions);
};

struct Result {
  enum class Kind : std::uint8_t {
    nothing,
    done,
    number,
    text,
    not_a_number,
    overflow,
    too_large,
    encoded,         ///< `text` is a complete RESP2 reply
    invalid_expiry,  ///< the expiration time does not fit into 64 bits
  };
  Kind kind{};
  std::int64_t number = 0;
  std::string text{};
  ORRERY_DESCRIBE_AS("KeyResult", Result, kind, number, text);
};

[[nodiscard]] inline Result number_result(std::int64_t value) { return {Result::Kind::number, value}; }
[[nodiscard]] inline Result encoded_result(std::string reply) { return {Result::Kind::encoded, 0, std::move(reply)}; }

struct Answer {
  bool aborted = false;
  /// One per command. An aborted transaction has none, or a single one that says that its values are too large to
  /// return.
  std::vector<Result> results{};
  ORRERY_DESCRIBE_AS("KeyAnswer", Answer, aborted, results);
};

struct Answers {
  /// One per transaction, for as many as fit into one result. The remaining transactions had no effect.
  std::vector<Answer> answers;
  ORRERY_DESCRIBE_AS("KeyAnswers", Answers, answers);
};

}  // namespace orrery::keyspace
