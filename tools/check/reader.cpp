// Detects the format of a file, maps operation names to calls, and guesses the model from the operations.
#include "tools/check/reader.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/check/formats.hpp"
#include "tools/check/interpret.hpp"

namespace orrery::tools {
namespace {

using history::History;
using history::Model;
using history::Operation;
using history::ValueKind;

struct KnownCall {
  Call call;
  std::string_view words;  // space-separated
};
constexpr std::array known_calls = std::to_array<KnownCall>({
    {Call::read, "read get r load final-read"},
    {Call::write, "write put w set store"},
    {Call::cas, "cas compare-and-set compare-and-swap compare_and_set compare_and_swap"},
    {Call::append, "append"},
    {Call::erase, "erase delete del"},
    {Call::add, "add inc increment"},
    {Call::remove, "remove"},
    {Call::contains, "contains"},
    {Call::enqueue, "enqueue"},
    {Call::dequeue, "dequeue"},
    {Call::acquire, "acquire lock"},
    {Call::release, "release unlock"},
});

/// The first byte of the text that is not in `passed_over`, if there is one.
char first_but(std::string_view passed_over, std::string_view text) {
  const std::size_t at = text.find_first_not_of(passed_over);
  return at == std::string_view::npos ? '\0' : text[at];
}

void read_format(Cursor& cursor, RawHistory& raw) {
  const std::string_view text = cursor.rest();
  const char first = cursor.peek();
  const bool is_array = first == '[' && std::string_view("{#;(]").contains(first_but(" \t\r\n", text.substr(1)));
  if (first == '{' || is_array) {
    const char inside = first_but(" \t\r\n,[{", text);  // distinguishes JSON from EDN
    if (inside == '"' || inside == '\'' || inside == '}' || inside == ']') return read_json(cursor, raw);
    return read_edn(cursor, raw);
  }
  if (first == '(' || first == '#' || first == ';') return read_edn(cursor, raw);
  if (text.starts_with("```"))
    cursor.fail("the file contains a Markdown code fence: remove the lines that start with ```");
  const std::string_view line = text.substr(0, text.find('\n'));
  if (!jepsen_logger_in(text).empty() || line.contains(":in")) return read_jepsen_text(cursor, raw);
  cursor.fail_expected(
      "a history: JSON ({\"process\": ...}), EDN ({:process ...}), or Jepsen's history.txt or jepsen.log");
}

}  // namespace

void skip_comments(Cursor& cursor) {
  const auto is_at_comment = [&] {
    const std::string_view start = cursor.rest().substr(0, 2);
    return start == "# " || start == "##" || start == "#\n" || start == "#\r" || start == "//";
  };
  for (cursor.skip_blanks(true); is_at_comment(); cursor.skip_blanks(true))
    cursor.take_while([](char) { return true; });
}

void read_any_format(Cursor& cursor, RawHistory& raw) {
  skip_comments(cursor);
  if (cursor.at_end()) cursor.fail("the file is empty; expected a history");
  read_format(cursor, raw);
}

std::optional<Call> call_named(std::string_view word) {
  const std::string plain = sim::lower_case(word);
  for (const KnownCall& each : known_calls)
    if (sim::has_word(each.words, plain)) return each.call;
  return std::nullopt;
}

std::vector<std::string> call_words() {
  std::vector<std::string> all;
  for (const KnownCall& each : known_calls)
    for (const std::string_view word : sim::parts_of(each.words, ' '))
      if (word.size() > 1) all.emplace_back(word);
  return all;
}

const Model* guess_model(const History& history) {
  std::array<bool, call_names.size()> seen{};
  bool reads_lists = false;
  bool reads_texts = false;
  for (const Operation& each : history.operations) {
    seen[static_cast<std::size_t>(each.call)] = true;
    if (each.call != Call::read || each.outcome != Outcome::ok) continue;
    const ValueKind found = history.values.kind(each.result);
    reads_lists = reads_lists || found == ValueKind::list || found == ValueKind::set;
    reads_texts = reads_texts || found == ValueKind::text;
  }
  const auto has = [&](Call call) { return seen[static_cast<std::size_t>(call)]; };
  if (has(Call::enqueue) || has(Call::dequeue)) return history::model_named("queue");
  if (has(Call::acquire) || has(Call::release)) return history::model_named("mutex");
  if (has(Call::remove) || has(Call::contains)) return history::model_named("set");
  if (has(Call::add)) return history::model_named(reads_lists ? "set" : "counter");
  if (has(Call::append) && (reads_lists || (!reads_texts && !has(Call::write))))
    return history::model_named("list-append");
  if (has(Call::append) || has(Call::erase)) return history::model_named("key-value");
  if (has(Call::cas)) return history::model_named("cas-register");
  if (has(Call::read) || has(Call::write)) return history::model_named("register");
  return nullptr;
}

ReadHistory read_history(std::string_view name, std::string_view text, const ReadingOptions& options) {
  Cursor cursor(name, text);
  RawHistory raw(cursor, options.meanings);
  read_any_format(cursor, raw);
  if (options.model == nullptr && raw.model.empty()) refuse_causal_reverse(raw);
  return interpret(raw, options);
}

}  // namespace orrery::tools
