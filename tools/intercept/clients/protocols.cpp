// Dispatches to the selected protocol, and implements what all protocols share.
#include "tools/intercept/clients/protocols.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "tools/base/console/encodings.hpp"
#include "tools/intercept/clients/operations.hpp"
#include "tools/intercept/clients/spoken.hpp"

namespace orrery::programs {
namespace {

struct Spoken {
  std::uint16_t port;
  std::string (*ask)(const Options& options, const Words& words);
  std::optional<Heard> (*hear)(const Options& options, const Words& words, std::string& came, bool ended);
};
constexpr std::array<Spoken, 5> spoken{{{6379, ask_redis, hear_redis},
                                        {6379, ask_redis, hear_redis},
                                        {2379, ask_etcd, hear_etcd},
                                        {11'211, ask_memcached, hear_memcached},
                                        {80, ask_http, hear_http}}};

const Spoken& spoken_by(Protocol protocol) { return spoken.at(static_cast<std::size_t>(protocol)); }

}  // namespace

std::optional<std::string> take_line(std::string& text) {
  const std::size_t end = text.find(line_end);
  if (end == std::string::npos) return std::nullopt;
  std::string line = text.substr(0, end);
  text.erase(0, end + line_end.size());
  return line;
}

std::uint64_t leading_number(std::string_view text) {
  std::uint64_t value = 0;
  std::from_chars(text.data(), text.data() + text.size(), value);
  return value;
}

std::string filled_with(std::string_view text, const Words& words) {
  const std::array<std::pair<std::string_view, const std::string*>, 4> known{
      {{"key", &words.key}, {"value", &words.value}, {"expected", &words.expected}, {"client", &words.client}}};
  std::string out;
  while (true) {
    const std::size_t brace = text.find('{');
    out += text.substr(0, brace);
    if (brace == std::string_view::npos) return out;
    text.remove_prefix(brace + 1);
    const std::size_t end = std::min(text.find('}'), text.size());
    std::string_view name = text.substr(0, end);
    constexpr std::string_view packed = ":base64";
    const bool packs = name.ends_with(packed);
    if (packs) name.remove_suffix(packed.size());
    const auto* const word =
        std::find_if(known.begin(), known.end(), [&](const auto& each) { return each.first == name; });
    if (word == known.end()) {
      out += '{';  // a literal brace, not a placeholder
      continue;
    }
    out += packs ? tools::to_base64(*word->second) : *word->second;
    text.remove_prefix(std::min(end + 1, text.size()));
  }
}

std::uint16_t port_of(const Options& options) {
  return options.port != 0 ? static_cast<std::uint16_t>(options.port) : spoken_by(options.client).port;
}

/// A Redis replica answers reads from what it has replicated so far.
std::string greeting_for(const Options& options) {
  std::string greeting;
  if (!options.password.empty())
    greeting = fmt::format("*2\r\n$4\r\nAUTH\r\n${}\r\n{}\r\n", options.password.size(), options.password);
  return options.client == Protocol::redis_primary ? greeting + "*1\r\n$4\r\nROLE\r\n" : greeting;
}

std::optional<bool> take_greeting(const Options& options, std::string& came) {
  const bool has_two = options.client == Protocol::redis_primary && !options.password.empty();
  const std::size_t first = size_of_redis_reply(came);
  const std::size_t second = has_two && first > 0 ? size_of_redis_reply(std::string_view(came).substr(first)) : 0;
  if (first == 0 || (has_two && second == 0)) return std::nullopt;
  const std::string replies = came.substr(0, first + second);
  came.erase(0, replies.size());
  return !replies.contains("slave") && (options.password.empty() || !replies.starts_with('-'));
}

std::string request_for(const Options& options, const Message& command, NodeId client) {
  return spoken_by(options.client).ask(options, words_of(command, client));
}

std::optional<ServiceAnswer> take_answer(const Options& options, const Message& command, std::string& came,
                                         bool ended) {
  std::optional<Heard> reply = spoken_by(options.client).hear(options, words_of(command, no_node), came, ended);
  if (!reply) return std::nullopt;
  ServiceAnswer answer{reply->outcome, {}, reply->closes, std::move(reply->redirect)};
  if (answer.outcome == Outcome::ok) answer.result = result_of(command, reply->did, std::move(reply->value));
  return answer;
}

}  // namespace orrery::programs
