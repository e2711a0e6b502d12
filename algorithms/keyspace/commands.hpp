// What a keyspace is asked, and what it answers. One request is a batch of transactions, so that many clients share an
// entry of the log; a transaction is commands that nothing comes between.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "algorithms/process/message.hpp"
#include "algorithms/process/types.hpp"

namespace orrery::keyspace {

/// Counts the changes of a keyspace.
using Revision = Ordinal<struct RevisionTag>;

enum class Verb : std::uint8_t {
  get,           ///< its value, or nothing
  exists,        ///< 1 or 0
  time_to_live,  ///< milliseconds; -1: for ever; -2: there is no such key
  revision,      ///< a number that is another one after each change of the key, its coming and going too
  count,         ///< how many keys there are
  set,           ///< done, or nothing if the condition is false
  erase,         ///< 1, or 0 if there is no such key or the condition is false
  add,           ///< `number` to a decimal value; the sum
  append,        ///< the new length
  expire,        ///< gives the key a life; 1, or 0 if there is no such key
  persist,       ///< takes its end away; 1, or 0 if it has none
  lock,          ///< takes the key for the owner `value`, or renews its life; its fencing token, or nothing
};
[[nodiscard]] constexpr bool only_reads(Verb verb) { return verb < Verb::set; }

enum class Condition : std::uint8_t { always, absent, present, equal };

struct Command {
  Verb verb{};
  std::string key{};
  std::string value{};
  Condition condition{};   ///< set, erase
  std::string expected{};  ///< Condition::equal
  std::int64_t number = 0;
  Duration life{};          ///< from the batch's `now` on. Of a set, 0: for ever
  bool keeps_life = false;  ///< set: the key ends when it would have
  ORRERY_DESCRIBE_AS("KeyCommand", Command, verb, key, value, condition, expected, number, life, keeps_life);
};

struct Watched {
  std::string key;
  Revision revision{};
  ORRERY_DESCRIBE_AS("WatchedKey", Watched, key, revision);
};

/// Carried out unless a watched key has another revision.
struct Transaction {
  std::vector<Watched> watched;
  std::vector<Command> commands;
  ORRERY_DESCRIBE_AS("KeyTransaction", Transaction, watched, commands);
};

/// Answered by Answers.
struct Batch {
  Wall now{};  ///< by the clock of who asks: a state machine has none
  std::vector<Transaction> transactions;
  ORRERY_DESCRIBE_AS("KeyBatch", Batch, now, transactions);
};

struct Result {
  enum class Kind : std::uint8_t { nothing, done, number, text, not_a_number, overflow, too_large };
  Kind kind{};
  std::int64_t number = 0;
  std::string text{};
  ORRERY_DESCRIBE_AS("KeyResult", Result, kind, number, text);
};

struct Answer {
  bool aborted = false;
  /// By command. If it is aborted: none, or one that says that its values are too large for any answer.
  std::vector<Result> results{};
  ORRERY_DESCRIBE_AS("KeyAnswer", Answer, aborted, results);
};

struct Answers {
  /// By transaction, as far as their values fit into one result. The others have taken no effect.
  std::vector<Answer> answers;
  ORRERY_DESCRIBE_AS("KeyAnswers", Answers, answers);
};

}  // namespace orrery::keyspace
