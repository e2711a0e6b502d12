// An incomplete request is parsed again from its beginning, which is cheap because values are skipped by their lengths.
#include "tools/real/serve/resp.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "algorithms/keyspace/protocol/resp_syntax.hpp"
#include "algorithms/process/ensure.hpp"
#include "sim/language/words.hpp"
#include "tools/base/console/text.hpp"

namespace orrery::serving {
namespace {

namespace resp = keyspace::resp;
using resp::line_end;

constexpr std::size_t line_bytes_max = 1U << 16U;

/// The result excludes the line ending.
std::optional<std::string_view> take_line(std::string_view& input, std::size_t most) {
  std::string_view allowed = input.substr(0, most);
  const std::optional<std::string_view> line = resp::take_line(allowed, resp::LineEnds::also_lf);
  if (!line && input.size() >= most) throw ProtocolError("too long a line");
  input.remove_prefix(std::min(input.size(), most) - allowed.size());
  return line;
}

std::optional<std::size_t> take_length(std::string_view& input, char mark, std::size_t most) {
  constexpr std::size_t digits_max = 32;
  const std::optional<std::string_view> line = take_line(input, digits_max);
  if (!line) return std::nullopt;
  const resp::Element header = resp::parse_header(*line);
  if (header.type != mark || !header.is_number || header.text.starts_with('-'))
    throw ProtocolError(fmt::format("expected '{}' and a length", mark));
  const auto length = static_cast<std::size_t>(header.number);
  if (length > most) throw ProtocolError(fmt::format("a request may have {} bytes at most", most));
  return length;
}

std::optional<Words> take_array(std::string_view& input, std::size_t most) {
  std::string_view rest = input;
  const std::optional<std::size_t> count = take_length(rest, '*', most);
  if (!count) return std::nullopt;
  std::vector<std::string_view> words;
  while (words.size() < *count) {
    const std::optional<std::size_t> length = take_length(rest, '$', most);
    if (!length) return std::nullopt;
    if (input.size() - rest.size() + *length > most)
      throw ProtocolError(fmt::format("a request may have {} bytes at most", most));
    const std::string_view value = rest;
    const std::optional<std::string_view> word = resp::take_bulk(rest, *length);
    if (!word) return std::nullopt;
    if (!value.substr(*length).starts_with(line_end)) throw ProtocolError("a value is longer than it says");
    words.push_back(*word);
  }
  input = rest;
  return Words(words.begin(), words.end());
}

constexpr std::string_view verbatim_format = "txt:";

/// REQUIRES: `replies` begins with a whole element.
resp::Element take_written_element(std::string_view& replies) {
  std::optional<resp::Element> element = resp::try_take_element(replies);
  ENSURE(element.has_value());
  if (element->type == '=')
    element->text = resp::take_bulk(replies, static_cast<std::uint64_t>(element->number)).value();
  return *element;
}

void put_head(std::string& replies, char mark, auto number) {
  const fmt::format_int digits(number);
  replies.append(1, mark).append(digits.data(), digits.size()).append(line_end);
}

}  // namespace

std::optional<Words> take_request(std::string_view& input, std::size_t most) {
  if (input.starts_with('*')) return take_array(input, most);
  const std::optional<std::string_view> line = take_line(input, std::min(most, line_bytes_max));
  if (!line) return std::nullopt;
  if (line->find_first_of("\"'") != std::string_view::npos) throw ProtocolError("no quotes in a request of one line");
  Words words;
  for (const std::string_view word : sim::parts_of(*line, ' '))
    if (!word.empty()) words.emplace_back(word);
  return words;
}

void put_number(std::string& replies, std::int64_t number) { put_head(replies, ':', number); }

void put_text(std::string& replies, std::string_view text) {
  put_head(replies, '$', text.size());
  replies.append(text).append(line_end);
}

void put_array(std::string& replies, std::size_t count) { put_head(replies, '*', count); }

void put_map(std::string& replies, std::size_t count, Protocol protocol) {
  if (protocol == Protocol::resp3)
    put_head(replies, '%', count);
  else
    put_array(replies, 2 * count);
}

void put_in_protocol(std::string& replies, std::string_view written, Protocol protocol) {
  while (!written.empty()) {
    const std::string_view before = written;
    const resp::Element element = take_written_element(written);
    const std::string_view bytes = before.substr(0, before.size() - written.size());
    if (protocol == Protocol::resp3)
      replies.append(bytes == nil_reply || bytes == nil_array_reply ? "_\r\n" : bytes);
    else if (element.type == ',' || element.type == '(')
      put_text(replies, element.text);
    else if (element.type == '=')
      put_text(replies, element.text.substr(verbatim_format.size()));
    else if (element.type == '%')
      put_map(replies, static_cast<std::size_t>(element.number), protocol);
    else if (element.type == '~')
      put_array(replies, static_cast<std::size_t>(element.number));
    else
      replies.append(bytes);
  }
}

std::string verbatim_reply(std::string_view text, Protocol protocol) {
  if (protocol == Protocol::resp2) return text_reply(text);
  return fmt::format("={}{}{}{}{}", verbatim_format.size() + text.size(), line_end, verbatim_format, text, line_end);
}

std::string text_reply(std::string_view text) {
  std::string reply;
  put_text(reply, text);
  return reply;
}

std::string error_reply(std::string_view text) { return fmt::format("-{}{}", tools::visible(text), line_end); }

}  // namespace orrery::serving
