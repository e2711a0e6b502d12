// Translates Redis commands into keyspace commands, and their results into Redis replies.
#pragma once

#include <cstdint>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/keyspace/protocol/commands.hpp"

namespace orrery::keyspace {

/// A command's name and its arguments.
using Words = std::vector<std::string>;

/// A rejected request, which has no effect. what() is the error reply, in Redis's wording where there is one.
class Refusal : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};
class UnknownCommand : public Refusal {
 public:
  using Refusal::Refusal;
};
/// Throws the Refusal for a wrong number of arguments.
[[noreturn]] void refuse_count(const Words& words);

/// How to build the reply to one request from the results of its commands.
struct ReplyForm {
  enum class Kind : std::uint8_t {
    fixed,    ///< no commands: the reply is `text`
    first,    ///< the first result, unchanged
    list,     ///< an array of all results
    sum,      ///< the sum of all results
    ok,       ///< OK, regardless of the results
    flag,     ///< 1 if the first is done, else 0
    seconds,  ///< the first result, converted from milliseconds
    type,     ///< `string` if the first is 1, else `none`
  };
  Kind kind{};
  std::uint32_t commands = 0;
  std::string text{};  ///< for the other kinds: the request's name, for error replies
};

enum class Caller : std::uint8_t { client, script };

/// Appends the commands for a request, whose first word is in lower case, and may move from `words`. Throws Refusal
/// for an unknown command or a wrong number of arguments. Any other error becomes the reply and, as in Redis, does not
/// abort a transaction.
[[nodiscard]] ReplyForm translate_request(Words& words, std::vector<Command>& commands, Caller caller = Caller::client);

/// Appends the reply, and takes its results off the front.
void put_reply(std::string& replies, const ReplyForm& form, std::span<const Result>& results);

/// The names that translate_request() knows.
[[nodiscard]] Words command_names();
/// The arguments of a script, from the `expected` field of its command.
[[nodiscard]] Words unpack_words(std::string_view packed);
/// Converts ASCII letters to lower case.
[[nodiscard]] std::string lowered(std::string_view word);

}  // namespace orrery::keyspace
