// Encodes replies in the Redis protocol (RESP2). Scripts and simulated clients need them as well as real connections.
#pragma once

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace orrery::keyspace {

inline constexpr std::string_view reply_too_large = "ERR too large: the values of one reply have 64 MiB at most";

namespace resp {

inline constexpr std::string_view line_end = "\r\n";
inline constexpr std::string_view ok = "+OK\r\n";
inline constexpr std::string_view nil = "$-1\r\n";

/// A reply of one line. Line breaks in `text` become spaces.
[[nodiscard]] inline std::string line(char type, std::string_view text) {
  std::string reply(1, type);
  reply += text;
  std::ranges::replace_if(
      reply, [](char letter) { return letter == '\r' || letter == '\n'; }, ' ');
  reply += line_end;
  return reply;
}
[[nodiscard]] inline std::string status(std::string_view text) { return line('+', text); }
/// `text` begins with an error code in capitals, such as `ERR`.
[[nodiscard]] inline std::string error(std::string_view text) { return line('-', text); }
[[nodiscard]] inline std::string integer(std::int64_t number) { return line(':', std::to_string(number)); }
/// The header of an array with `count` elements.
[[nodiscard]] inline std::string array(std::size_t count) { return line('*', std::to_string(count)); }

inline void put_bulk(std::string& replies, std::string_view text) {
  replies.append(1, '$').append(std::to_string(text.size())).append(line_end).append(text).append(line_end);
}
[[nodiscard]] inline std::string bulk(std::string_view text) {
  std::string reply;
  put_bulk(reply, text);
  return reply;
}

/// One element of a reply. The elements of an array follow it.
struct Element {
  char type = 0;
  std::string_view text;    ///< of a status, an error or a bulk string; otherwise the digits of `number`
  std::int64_t number = 0;  ///< an integer, or the length of a bulk string or an array; -1 for nil
};
/// Removes an element from the front of `replies`. REQUIRES: they are well-formed, and not empty.
[[nodiscard]] inline Element take_element(std::string_view& replies) {
  const std::size_t end = replies.find(line_end);
  Element element{replies.front(), replies.substr(1, end - 1)};
  replies.remove_prefix(end + line_end.size());
  std::from_chars(element.text.data(), element.text.data() + element.text.size(), element.number);
  if (element.type == '$' && element.number >= 0) {
    element.text = replies.substr(0, static_cast<std::size_t>(element.number));
    replies.remove_prefix(element.text.size() + line_end.size());
  }
  return element;
}

}  // namespace resp
}  // namespace orrery::keyspace
