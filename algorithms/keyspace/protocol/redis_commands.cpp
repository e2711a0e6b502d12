// The table has one row per command: its name, its number of words, and its translation.
#include "algorithms/keyspace/protocol/redis_commands.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <limits>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "algorithms/keyspace/protocol/keyspace.hpp"
#include "algorithms/keyspace/protocol/resp_replies.hpp"

namespace orrery::keyspace {
namespace {

using Commands = std::vector<Command>;
using Form = ReplyForm::Kind;

constexpr std::string_view not_an_integer = "ERR value is not an integer or out of range";
constexpr std::string_view value_too_large = "ERR too large: a value has 8 MiB at most";
constexpr std::size_t shown_name_max = 64;
constexpr std::uint32_t any_count = std::numeric_limits<std::uint32_t>::max();

std::int64_t integer_of(const std::string& word) {
  const std::optional<std::int64_t> number = integer_in(word);
  if (!number) throw Refusal(std::string(not_an_integer));
  return *number;
}

[[noreturn]] void refuse_syntax() { throw Refusal("ERR syntax error"); }

std::string invalid_expiry(std::string_view name) {
  return fmt::format("ERR invalid expire time in '{}' command", name);
}

/// How an expiration time is given. The values are named after the options of SET.
enum class TimeUnit : std::uint8_t { ex, px, exat, pxat };

/// Parses the time at `words[at]` into milliseconds. `may_be_over`: accept one that is not positive.
std::int64_t milliseconds_of(const Words& words, std::size_t at, TimeUnit unit, bool may_be_over = false) {
  const std::int64_t count = integer_of(words[at]);
  const std::int64_t factor = unit == TimeUnit::ex || unit == TimeUnit::exat ? 1000 : 1;
  std::int64_t milliseconds = 0;
  if ((count <= 0 && !may_be_over) || __builtin_mul_overflow(count, factor, &milliseconds))
    throw Refusal(invalid_expiry(words[0]));
  return milliseconds;
}

/// Gives a set or expire command its time. The common cases keep those two verbs, which members of every version can
/// decode, so that they work during a rolling upgrade.
Command with_expiry(Command command, std::int64_t milliseconds, TimeUnit unit) {
  constexpr std::int64_t century_ms = std::int64_t{100} * 366 * 24 * 3600 * 1000;
  const bool sets = command.verb == Verb::set;
  if (unit == TimeUnit::exat || unit == TimeUnit::pxat) {
    command.verb = sets ? Verb::set_until : Verb::expire_at;
    command.number = milliseconds;
  } else if (milliseconds > century_ms || (!sets && command.condition != Condition::always)) {
    command.verb = sets ? Verb::set_for : Verb::expire_in;
    command.number = milliseconds;
  } else {
    command.life = std::chrono::milliseconds(std::max<std::int64_t>(milliseconds, 0));
  }
  return command;
}

/// The expiration option of SET or GETEX. As in Redis, it may be repeated, but not combined with a different one.
struct ExpiryOption {
  std::string name;
  std::optional<TimeUnit> unit;
  std::uint32_t value_at = 0;

  /// Accepts `option`, which stands at `at`, if it is a unit or `flag`. Advances `at` past a unit.
  bool take(const Words& words, std::size_t& at, const std::string& option, std::string_view flag) {
    if (!name.empty() && name != option) return false;
    if (option != flag) {
      const auto names = names_of(TimeUnit{});
      const auto found = std::ranges::find(names, option);
      if (found == names.end() || at + 1 == words.size()) return false;
      unit = static_cast<TimeUnit>(found - names.begin());
      value_at = static_cast<std::uint32_t>(++at);
    }
    name = option;
    return true;
  }
};

Form set_with_options(Words& words, Commands& commands) {
  Command set{Verb::set, std::move(words[1]), std::move(words[2])};
  const auto take_condition = [&](Condition condition) {
    if (set.condition != Condition::always && set.condition != condition) refuse_syntax();
    set.condition = condition;
  };
  bool gets = false;
  ExpiryOption expiry;
  for (std::size_t at = 3; at < words.size(); ++at) {
    const std::string option = lowered(words[at]);
    if (option == "get") {
      gets = true;
    } else if (option == "nx" || option == "xx") {
      take_condition(option == "nx" ? Condition::absent : Condition::present);
    } else if (option == "ifeq" && at + 1 < words.size()) {
      take_condition(Condition::equal);
      set.expected = std::move(words[++at]);
    } else if (!expiry.take(words, at, option, "keepttl")) {
      refuse_syntax();
    }
  }
  set.keeps_life = expiry.name == "keepttl";
  if (const std::optional<TimeUnit> unit = expiry.unit)
    set = with_expiry(std::move(set), milliseconds_of(words, expiry.value_at, *unit), *unit);
  if (gets) commands.push_back({Verb::get, set.key});
  commands.push_back(std::move(set));
  return Form::first;
}

Form get_with_options(Words& words, Commands& commands) {
  ExpiryOption expiry;
  for (std::size_t at = 2; at < words.size(); ++at)
    if (!expiry.take(words, at, lowered(words[at]), "persist")) refuse_syntax();
  Command change{Verb::persist, words[1]};
  if (const std::optional<TimeUnit> unit = expiry.unit)
    change = with_expiry({Verb::expire, words[1]}, milliseconds_of(words, expiry.value_at, *unit), *unit);
  commands.push_back({Verb::get, words[1]});
  if (!expiry.name.empty()) commands.push_back(std::move(change));
  return Form::first;
}

template <Verb verb, Form form>
Form each_key(Words& words, Commands& commands) {
  for (std::size_t at = 1; at < words.size(); ++at) commands.push_back({verb, std::move(words[at])});
  return form;
}

Form one(Commands& commands, Command command, Form form = Form::first) {
  commands.push_back(std::move(command));
  return form;
}

template <std::int64_t sign>
Form add(Words& words, Commands& commands) {
  const std::int64_t by = words.size() > 2 ? integer_of(words[2]) : 1;
  if (sign < 0 && by == std::numeric_limits<std::int64_t>::min()) throw Refusal("ERR decrement would overflow");
  return one(commands, {.verb = Verb::add, .key = words[1], .number = sign * by});
}

Condition expire_condition(const Words& words) {
  constexpr std::array<std::string_view, 4> names{"nx", "xx", "gt", "lt"};
  std::array<bool, names.size()> given{};
  for (const std::string& word : std::span(words).subspan(3)) {
    const auto* const found = std::ranges::find(names, lowered(word));
    if (found == names.end()) throw Refusal("ERR Unsupported option " + word.substr(0, shown_name_max));
    given.at(static_cast<std::size_t>(found - names.begin())) = true;
  }
  const auto [nx, xx, gt, lt] = given;
  if (nx && (xx || gt || lt)) throw Refusal("ERR NX and XX, GT or LT options at the same time are not compatible");
  if (gt && lt) throw Refusal("ERR GT and LT options at the same time are not compatible");
  if (nx) return Condition::persistent;
  if (gt) return Condition::later;
  if (lt) return xx ? Condition::expiring_earlier : Condition::earlier;
  return xx ? Condition::expiring : Condition::always;
}

template <TimeUnit unit>
Form expire(Words& words, Commands& commands) {
  Command command{.verb = Verb::expire, .key = words[1], .condition = expire_condition(words)};
  return one(commands, with_expiry(std::move(command), milliseconds_of(words, 2, unit, true), unit));
}

template <TimeUnit unit>
Form set_for(Words& words, Commands& commands) {
  const std::int64_t milliseconds = milliseconds_of(words, 2, unit);
  return one(commands, with_expiry({Verb::set, words[1], std::move(words[3])}, milliseconds, unit));
}

Form set_many(Words& words, Commands& commands) {
  if (words.size() % 2 == 0) refuse_count(words);
  for (std::size_t at = 1; at < words.size(); at += 2)
    commands.push_back({Verb::set, std::move(words[at]), std::move(words[at + 1])});
  return Form::ok;
}

Form set_new(Words& words, Commands& commands) {
  return one(commands, {Verb::set, words[1], std::move(words[2]), Condition::absent}, Form::flag);
}

template <Verb verb>
Form get_and(Words& words, Commands& commands) {
  commands.push_back({Verb::get, words[1]});
  return one(commands, {verb, words[1], words.size() > 2 ? std::move(words[2]) : ""});
}

Form append(Words& words, Commands& commands) { return one(commands, {Verb::append, words[1], std::move(words[2])}); }

template <Verb verb>
Form keyless(Words&, Commands& commands) {
  return one(commands, {verb});
}

Form match_keys(Words& words, Commands& commands) {
  return one(commands, {Verb::keys, {}, std::move(words[1]), Condition::reply_room});
}

Form scan(Words& words, Commands& commands) {
  std::uint64_t cursor = 0;
  const char* const end = words[1].data() + words[1].size();
  if (const auto parsed = std::from_chars(words[1].data(), end, cursor); parsed.ec != std::errc() || parsed.ptr != end)
    throw Refusal("ERR invalid cursor");
  Command command{
      .verb = Verb::scan, .value = "*", .condition = Condition::reply_room, .expected = words[1], .number = 10};
  bool wants_strings = true;
  for (std::size_t at = 2; at < words.size(); at += 2) {
    const std::string option = at + 1 < words.size() ? lowered(words[at]) : "";
    if (option == "match")
      command.value = words[at + 1];
    else if (option == "count")
      command.number = integer_of(words[at + 1]);
    else if (option == "type")
      wants_strings = lowered(words[at + 1]) == "string";
    else
      refuse_syntax();
    if (command.number < 1) refuse_syntax();
  }
  if (!wants_strings) command.value = "[]";  // an empty set matches no key
  return one(commands, std::move(command));
}

bool is_flush_mode(const std::string& word) { return lowered(word) == "sync" || lowered(word) == "async"; }

Form flush_keys(Words& words, Commands& commands) {
  if (words.size() > 2 || (words.size() == 2 && !is_flush_mode(words[1]))) refuse_syntax();
  return one(commands, {Verb::flush});
}

template <Verb verb>
Form eval(Words& words, Commands& commands) {
  constexpr std::size_t digest_size = 40;
  if (verb == Verb::eval_sha && words[1].size() != digest_size) throw Refusal(std::string(no_such_script));
  Command command{.verb = verb, .value = verb == Verb::eval ? std::move(words[1]) : lowered(words[1])};
  command.condition = Condition::reply_room;
  command.number = integer_of(words[2]);
  if (command.number > std::ssize(words) - 3) throw Refusal("ERR Number of keys can't be greater than number of args");
  if (command.number < 0) throw Refusal("ERR Number of keys can't be negative");
  for (const std::string& word : std::span(words).subspan(3))
    command.expected.append(std::to_string(word.size())).append(1, ':').append(word);
  return one(commands, std::move(command));
}

Form script(Words& words, Commands& commands) {
  const std::string action = lowered(words[1]);
  if (action == "load" && words.size() == 3) return one(commands, {Verb::script_load, {}, std::move(words[2])});
  if (action == "exists" && words.size() >= 3) {
    for (const std::string& digest : std::span(words).subspan(2))
      commands.push_back({Verb::script_exists, {}, lowered(digest)});
    return Form::list;
  }
  if (action == "load" || action == "exists") refuse_count({"script|" + action});
  if (action != "flush") throw Refusal("ERR expected SCRIPT LOAD, SCRIPT EXISTS or SCRIPT FLUSH");
  if (words.size() > 3 || (words.size() == 3 && !is_flush_mode(words[2])))
    throw Refusal("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
  return one(commands, {Verb::script_flush});
}

/// PING and ECHO. Its reply replaces the request's name, which is where translate_request() takes a form's text from.
Form echo(Words& words, Commands&) {
  if (words.size() > 2) refuse_count(words);
  words[0] = words.size() == 1 ? resp::status("PONG") : resp::bulk(words[1]);
  return Form::fixed;
}

Form lock(Words& words, Commands& commands) {
  const std::chrono::milliseconds life(milliseconds_of(words, 3, TimeUnit::px));
  if (life > std::chrono::floor<std::chrono::milliseconds>(Duration::max())) throw Refusal(invalid_expiry(words[0]));
  return one(commands, {.verb = Verb::lock, .key = words[1], .value = words[2], .life = life});
}

Form unlock(Words& words, Commands& commands) {
  return one(commands, {Verb::erase, words[1], {}, Condition::equal, words[2]});
}

struct CommandSpec {
  std::string_view name;
  std::uint32_t words_min;
  std::uint32_t words_max;
  Form (*translate)(Words& words, Commands& commands);
  bool in_scripts = true;
};

constexpr std::array command_specs{
    CommandSpec{"set", 3, any_count, set_with_options},
    CommandSpec{"get", 2, 2, each_key<Verb::get, Form::first>},
    CommandSpec{"mget", 2, any_count, each_key<Verb::get, Form::list>},
    CommandSpec{"del", 2, any_count, each_key<Verb::erase, Form::sum>},
    CommandSpec{"unlink", 2, any_count, each_key<Verb::erase, Form::sum>},
    CommandSpec{"exists", 2, any_count, each_key<Verb::exists, Form::sum>},
    CommandSpec{"incr", 2, 2, add<1>},
    CommandSpec{"decr", 2, 2, add<-1>},
    CommandSpec{"incrby", 3, 3, add<1>},
    CommandSpec{"decrby", 3, 3, add<-1>},
    CommandSpec{"append", 3, 3, append},
    CommandSpec{"mset", 3, any_count, set_many},
    CommandSpec{"setnx", 3, 3, set_new},
    CommandSpec{"setex", 4, 4, set_for<TimeUnit::ex>},
    CommandSpec{"psetex", 4, 4, set_for<TimeUnit::px>},
    CommandSpec{"getset", 3, 3, get_and<Verb::set>},
    CommandSpec{"getdel", 2, 2, get_and<Verb::erase>},
    CommandSpec{"getex", 2, any_count, get_with_options},
    CommandSpec{"strlen", 2, 2, each_key<Verb::length, Form::first>},
    CommandSpec{"type", 2, 2, each_key<Verb::exists, Form::type>},
    CommandSpec{"expire", 3, any_count, expire<TimeUnit::ex>},
    CommandSpec{"pexpire", 3, any_count, expire<TimeUnit::px>},
    CommandSpec{"expireat", 3, any_count, expire<TimeUnit::exat>},
    CommandSpec{"pexpireat", 3, any_count, expire<TimeUnit::pxat>},
    CommandSpec{"expiretime", 2, 2, each_key<Verb::expiry_time, Form::seconds>},
    CommandSpec{"pexpiretime", 2, 2, each_key<Verb::expiry_time, Form::first>},
    CommandSpec{"persist", 2, 2, each_key<Verb::persist, Form::first>},
    CommandSpec{"ttl", 2, 2, each_key<Verb::time_to_live, Form::seconds>},
    CommandSpec{"pttl", 2, 2, each_key<Verb::time_to_live, Form::first>},
    CommandSpec{"dbsize", 1, 1, keyless<Verb::count>},
    CommandSpec{"time", 1, 1, keyless<Verb::time>},
    CommandSpec{"keys", 2, 2, match_keys},
    CommandSpec{"scan", 2, any_count, scan},
    CommandSpec{"flushdb", 1, any_count, flush_keys, false},
    CommandSpec{"flushall", 1, any_count, flush_keys, false},
    CommandSpec{"eval", 3, any_count, eval<Verb::eval>, false},
    CommandSpec{"evalsha", 3, any_count, eval<Verb::eval_sha>, false},
    CommandSpec{"script", 2, any_count, script, false},
    CommandSpec{"ping", 1, any_count, echo},
    CommandSpec{"echo", 2, 2, echo},
    CommandSpec{"lock", 4, 4, lock},
    CommandSpec{"unlock", 3, 3, unlock},
};

/// The server answers these itself, and Redis refuses them in scripts.
constexpr auto connection_only_commands =
    std::to_array<std::string_view>({"auth", "discard", "exec", "hello", "multi", "quit", "reset", "unwatch", "watch"});
constexpr const char* not_allowed_in_scripts = "ERR This Redis command is not allowed from script";

const CommandSpec& spec_for(const Words& words, Caller caller) {
  const auto* const spec = std::ranges::find(command_specs, words.front(), &CommandSpec::name);
  const bool from_script = caller == Caller::script;
  if (from_script && std::ranges::count(connection_only_commands, words.front()) > 0)
    throw Refusal(not_allowed_in_scripts);
  if (spec == command_specs.end())
    throw UnknownCommand(from_script ? "ERR Unknown Redis command called from script"
                                     : fmt::format("ERR unknown command '{}'", words[0].substr(0, shown_name_max)));
  if (words.size() < spec->words_min || words.size() > spec->words_max) {
    if (from_script) throw Refusal("ERR Wrong number of args calling Redis command from script");
    refuse_count(words);
  }
  if (from_script && !spec->in_scripts) throw Refusal(not_allowed_in_scripts);
  return *spec;
}

void put_result(std::string& replies, const ReplyForm& form, const Result& result) {
  switch (result.kind) {
    case Result::Kind::nothing:
      replies += resp::nil;
      break;
    case Result::Kind::done:
      replies += resp::ok;
      break;
    case Result::Kind::number:
      replies += resp::integer(result.number);
      break;
    case Result::Kind::text:
      resp::put_bulk(replies, result.text);
      break;
    case Result::Kind::not_a_number:
      replies += resp::error(not_an_integer);
      break;
    case Result::Kind::overflow:
      replies += resp::error("ERR increment or decrement would overflow");
      break;
    case Result::Kind::too_large:
      replies += resp::error(value_too_large);
      break;
    case Result::Kind::encoded:
      replies += result.text;
      break;
    case Result::Kind::invalid_expiry:
      replies += resp::error(invalid_expiry(form.text));
      break;
  }
}

/// Rounds to the nearest second. A negative number is a code, not a time.
std::int64_t rounded_seconds(std::int64_t milliseconds) {
  return milliseconds < 0 ? milliseconds : milliseconds / 1000 + milliseconds % 1000 / 500;
}

}  // namespace

void refuse_count(const Words& words) {
  throw Refusal(fmt::format("ERR wrong number of arguments for '{}' command", words.front()));
}

ReplyForm translate_request(Words& words, Commands& commands, Caller caller) {
  const CommandSpec& spec = spec_for(words, caller);
  if (std::ranges::any_of(words, [](const std::string& word) { return word.size() > value_bytes_max; }))
    throw Refusal(std::string(value_too_large));
  const std::size_t before = commands.size();
  try {
    const Form kind = spec.translate(words, commands);
    return {kind, static_cast<std::uint32_t>(commands.size() - before), std::move(words.front())};
  } catch (const Refusal& refusal) {
    return {Form::fixed, 0, resp::error(refusal.what())};
  }
}

void put_reply(std::string& replies, const ReplyForm& form, std::span<const Result>& results) {
  const std::span<const Result> own = results.first(form.commands);
  results = results.subspan(form.commands);
  switch (form.kind) {
    case Form::fixed:
      replies += form.text;
      break;
    case Form::first:
      put_result(replies, form, own.back().kind == Result::Kind::invalid_expiry ? own.back() : own.front());
      break;
    case Form::list:
      replies += resp::array(own.size());
      for (const Result& each : own) put_result(replies, form, each);
      break;
    case Form::sum:
      replies += resp::integer(std::ranges::count(own, 1, &Result::number));
      break;
    case Form::ok:
      replies += resp::ok;
      break;
    case Form::flag:
      replies += resp::integer(own.front().kind == Result::Kind::done ? 1 : 0);
      break;
    case Form::seconds:
      replies += resp::integer(rounded_seconds(own.front().number));
      break;
    case Form::type:
      replies += resp::status(own.front().number == 1 ? "string" : "none");
      break;
  }
}

Words command_names() {
  Words names;
  names.reserve(command_specs.size());
  for (const CommandSpec& spec : command_specs) names.emplace_back(spec.name);
  return names;
}

/// Each word is packed as its decimal length, a colon and its bytes.
Words unpack_words(std::string_view packed) {
  Words words;
  for (std::size_t colon = packed.find(':'); colon != std::string_view::npos; colon = packed.find(':')) {
    std::size_t size = 0;
    std::from_chars(packed.data(), packed.data() + colon, size);
    packed.remove_prefix(colon + 1 + words.emplace_back(packed.substr(colon + 1, size)).size());
  }
  return words;
}

std::string lowered(std::string_view word) {
  std::string lower(word);
  for (char& letter : lower)
    if (letter >= 'A' && letter <= 'Z') letter = static_cast<char>(letter - 'A' + 'a');
  return lower;
}

}  // namespace orrery::keyspace
