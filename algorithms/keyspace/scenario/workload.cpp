// Generates commands from templates. Keys and values are few, and most expiration times are about as long as a few
// operations, so that commands interact.
#include "algorithms/keyspace/scenario/workload.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/keyspace/protocol/resp_replies.hpp"
#include "algorithms/keyspace/protocol/script.hpp"
#include "algorithms/keyspace/reference/model.hpp"

namespace orrery::keyspace {
namespace {

using OperationWords = std::span<const std::string_view>;
using RequestKind = RedisRequest::Kind;

/// A word in capitals is a placeholder, `a|b` is a choice, and an empty choice leaves the word out.
constexpr auto command_templates = std::to_array<std::string_view>({
    "get|exists|strlen|type KEY",
    "get|pttl KEY",
    "ttl|pttl|expiretime|pexpiretime KEY",
    "mget|exists KEY KEY",
    "dbsize|time",
    "keys *|k[0-1]|?2",
    "scan cursor count 1|2",
    "scan cursor match k[^0] count 1",
    "set KEY VALUE |nx|xx |get |keepttl",
    "set KEY VALUE |nx|xx |get px MILLISECONDS",
    "set KEY VALUE px MILLISECONDS",
    "set KEY VALUE ifeq VALUE",
    "set KEY VALUE ex|exat SECONDS",
    "set KEY VALUE pxat TIME",
    "setnx|getset|append KEY VALUE",
    "setex|psetex KEY SECONDS VALUE",
    "mset KEY VALUE KEY VALUE",
    "del|unlink|getdel|persist KEY",
    "del KEY KEY",
    "incr|decr KEY",
    "incrby|decrby KEY 3|-2|9223372036854775807",
    "pexpire KEY MILLISECONDS",
    "pexpire KEY MILLISECONDS nx|xx|gt|lt",
    "expire|expireat KEY SECONDS |nx|gt|lt",
    "pexpireat KEY TIME |xx |gt|lt",
    "pexpire KEY 0|-5 |lt",
    "getex KEY px MILLISECONDS",
    "getex KEY |persist",
    "lock KEY OWNER MILLISECONDS",
    "lock KEY OWNER 300",
    "unlock KEY OWNER",
});

Words split_at(std::string_view text, char separator) {
  Words parts(1);
  for (const char letter : text)
    if (letter == separator)
      parts.emplace_back();
    else
      parts.back() += letter;
  return parts;
}

Words eval_words(const SampleScript& script, bool by_digest, Words arguments) {
  arguments.insert(arguments.begin(), {by_digest ? "evalsha" : "eval",
                                       by_digest ? script_digest(script.source) : std::string(script.source), "2"});
  return arguments;
}

class RequestGenerator {
 public:
  RequestGenerator(Picker& picker, const WorkloadShape& shape) : picker_(picker), shape_(shape) {}

  RedisRequest request() {
    const std::string_view operation = pick_operation();
    if (operation == "watch") return {RequestKind::watch, {expand("watch KEY |KEY")}};
    if (operation == "script") return {RequestKind::single, {script_command(sample_scripts.size())}};
    if (operation == "redis") return {RequestKind::single, {plain_command()}};
    const bool has_scripts =
        std::ranges::any_of(shape_.mix, [](const auto& each) { return each.first == "script" && each.second > 0; });
    RedisRequest exec{RequestKind::exec};
    // The last sample script would use up the steps of the whole transaction.
    for (std::size_t left = 1 + below(3); left > 0; --left)
      exec.commands.push_back(has_scripts && below(4) == 1 ? script_command(sample_scripts.size() - 1)
                                                           : plain_command());
    return exec;
  }

 private:
  std::size_t below(std::size_t count) {
    static constexpr Site site("keyspace.command");
    return picker_.pick(site, static_cast<std::uint32_t>(count));
  }

  std::string_view pick_operation() {
    static const decltype(shape_.mix) usual{{"redis", 6}, {"watch", 1}, {"exec", 2}};
    const auto& mix = shape_.mix.empty() ? usual : shape_.mix;
    std::size_t total = 0;
    for (const auto& each : mix) total += each.second;
    std::size_t draw = below(total);
    auto chosen = mix.begin();
    for (; draw >= chosen->second; ++chosen) draw -= chosen->second;
    return chosen->first;
  }

  Words plain_command() {
    if (below(100) == 1) return expand("flushdb|flushall");
    return expand(command_templates.at(below(command_templates.size())));
  }

  /// Uses one of the first `scripts` sample scripts.
  Words script_command(std::size_t scripts) {
    const SampleScript& script = sample_scripts.at(below(scripts));
    const std::size_t draw = below(20);
    if (draw < 15) return eval_words(script, draw >= 7, expand("KEY KEY OWNER"));
    if (draw < 17) return {"script", "load", std::string(script.source)};
    if (draw < 19) return {"script", "exists", script_digest(script.source)};
    return {"script", "flush"};
  }

  Words expand(std::string_view pattern) {
    Words words;
    for (const std::string& choices : split_at(pattern, ' '))
      if (std::string word = fill(one_of(choices)); !word.empty()) words.push_back(std::move(word));
    return words;
  }

  std::string one_of(std::string_view choices) {
    Words all = split_at(choices, '|');
    return std::move(all[all.size() == 1 ? 0 : below(all.size())]);
  }

  std::string fill(std::string word) {
    static constexpr Site key_site("keyspace.key");
    if (word == "KEY") return fmt::format("k{}", pick_key(picker_, key_site, shape_) % modeled_keys_max);
    if (word == "VALUE") return one_of("1|7|-3|ann|bob|007|9223372036854775807");
    if (word == "OWNER") return one_of("ann|bob");
    if (word == "MILLISECONDS") return std::to_string(1 + below(120));
    if (word == "SECONDS") return one_of("1|40|4000000000|9999999999|9223372036854775");
    if (word == "TIME") return below(8) == 1 ? "9223372036854775807" : fmt::format("now+{}", below(120));
    return word;
  }

  Picker& picker_;
  const WorkloadShape& shape_;
};

Message generate_request(Picker& picker, const WorkloadShape& shape, NodeId, std::uint64_t) {
  return Message::of(RedisLine{request_text(RequestGenerator(picker, shape).request())});
}

/// The source of the sample script with this name or number.
std::string sample_source(const std::string& name) {
  for (std::size_t at = 0; at < sample_scripts.size(); ++at)
    if (name == sample_scripts.at(at).name || name == std::to_string(at + 1))
      return std::string(sample_scripts.at(at).source);
  throw OperationError(
      fmt::format("expected the script acquire, release, extend, fail_halfway or exceed_limit, got `{}`", name));
}

/// Replaces the name of a sample script with its source, and rejects what the model cannot predict.
void resolve_script(Words& command) {
  if (command[0] == "eval" || command[0] == "evalsha") {
    if (command.size() != 6 || command[2] != "2") throw OperationError("expected a script, two keys and one value");
    command[1] = command[0] == "eval" ? sample_source(command[1]) : lowered(command[1]);
  } else if (command[0] == "script") {
    if (command.size() > 3) throw OperationError("expected at most one script");
    for (std::string& word : command) word = lowered(word);
    if (command.size() == 3 && command[1] == "load") command[2] = sample_source(command[2]);
  }
}

Message checked_line(std::string_view prefix, OperationWords words) {
  std::string text = fmt::format("{}{}", prefix, fmt::join(words, " "));
  if (text.size() > 1 && text.front() == '"' && text.back() == '"') text = text.substr(1, text.size() - 2);
  static_cast<void>(request_in(text));
  return Message::of(RedisLine{std::move(text)});
}

Message parse_redis(OperationWords words) { return checked_line("", words); }
Message parse_watch(OperationWords words) { return checked_line("watch ", words); }
Message parse_exec(OperationWords words) { return checked_line("exec ", words); }

Message parse_script(OperationWords words) {
  if (words.empty()) throw OperationError("expected `script NAME KEY KEY VALUE`");
  return checked_line(fmt::format("eval {} 2 ", words.front()), words.subspan(1));
}

std::string take_reply_text(std::string_view& replies) {
  const resp::Element element = resp::take_element(replies);
  if ((element.type == '$' || element.type == '*') && element.number < 0) return "nil";
  if (element.type != '*') return std::string(element.text);
  Words elements;
  while (std::ssize(elements) < element.number) elements.push_back(take_reply_text(replies));
  return fmt::format("[{}]", fmt::join(elements, " "));
}

}  // namespace

std::vector<OperationSpec> redis_operations() {
  return {{"redis", "redis COMMAND...", "sends one Redis command, such as `redis set k1 7 px 100`", parse_redis},
          {"watch", "watch KEY...", "watches the keys until the client's next `exec`", parse_watch},
          {"exec", "exec COMMAND...", "sends Redis commands, separated by ` ; `, between MULTI and EXEC", parse_exec},
          {"script", "script NAME KEY KEY VALUE",
           "runs a sample Lua script: acquire, release, extend, fail_halfway or exceed_limit", parse_script}};
}

WorkloadSpec redis_workload() {
  WorkloadSpec spec;
  spec.kind = "redis";
  spec.about = "the store's Redis commands on at most 16 keys, with Lua scripts only if `mix` includes `script`";
  for (const OperationSpec& operation : redis_operations()) spec.operations.push_back(operation.name);
  spec.generate = generate_request;
  spec.retries = true;
  return spec;
}

std::string request_text(const RedisRequest& request) {
  Words commands;
  for (Words words : request.commands) {
    for (std::string& word : words)
      for (const SampleScript& script : sample_scripts)
        if (word == script.source) word = script.name;
    commands.push_back(fmt::format("{}", fmt::join(words, " ")));
  }
  return fmt::format("{}{}", request.kind == RequestKind::exec ? "exec " : "", fmt::join(commands, " ; "));
}

RedisRequest request_in(std::string_view text) {
  RedisRequest request{RequestKind::single};
  request.commands.emplace_back();
  for (std::string& word : split_at(text, ' ')) {
    Words& command = request.commands.back();
    if (command.empty()) word = lowered(word);
    if (request.kind == RequestKind::single && command.empty() && word == "exec")
      request.kind = RequestKind::exec;
    else if (request.kind == RequestKind::exec && word == ";")
      request.commands.emplace_back();
    else if (!word.empty())
      command.push_back(std::move(word));
  }
  for (Words& command : request.commands) {
    if (command.empty()) throw OperationError("expected a Redis command, such as `set k1 7 px 100`");
    if (command[0] == "watch" && (command.size() == 1 || request.kind == RequestKind::exec))
      throw OperationError("expected `watch KEY...` outside a transaction");
    if (command[0] == "watch") request.kind = RequestKind::watch;
    resolve_script(command);
  }
  return request;
}

std::string replies_text(const RedisReplies& replies) {
  if (replies.aborted) return "aborted";
  Words texts;
  for (std::string_view reply : replies.replies) texts.push_back(take_reply_text(reply));
  return fmt::format("{}", fmt::join(texts, " ; "));
}

}  // namespace orrery::keyspace
