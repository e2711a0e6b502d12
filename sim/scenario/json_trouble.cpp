// JSON trouble: a second walk over the grammar, made only when the parser has given up. It needs no values, only what
// is open and what came last. Slips whose meaning is plain (a comma too many, a comment, a text without quotes) are
// noted and read over, so that all of them are mended in one go; the first other fault ends it.
#include "sim/scenario/json_trouble.hpp"

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "sim/scenario/error.hpp"
#include "sim/scenario/guarded_json.hpp"

namespace orrery::scenario {
namespace {

constexpr std::string_view kBlanks = " \t\r\n";
constexpr std::string_view kNumberLetters = "+-.eE0123456789";
constexpr std::size_t kMostTroubles = 20;

bool is_word_byte(char c) {
  return sim::is_letter(c) || c == '_' || kNumberLetters.find(c) != std::string_view::npos ||
         (static_cast<unsigned char>(c) & 0x80u) != 0;
}

/// [-] 0 | 1-9 digits, [. digits], [e [sign] digits], all of it.
bool is_json_number(std::string_view word) {
  const auto digits = [&] {
    const std::size_t count = std::min(word.find_first_not_of("0123456789"), word.size());
    word.remove_prefix(count);
    return count;
  };
  if (word.starts_with('-')) word.remove_prefix(1);
  const bool zero = word.starts_with('0');
  const std::size_t whole = digits();
  if (whole == 0 || (zero && whole > 1)) return false;
  if (word.starts_with('.')) {
    word.remove_prefix(1);
    if (digits() == 0) return false;
  }
  if (word.starts_with('e') || word.starts_with('E')) {
    word.remove_prefix(1);
    if (word.starts_with('+') || word.starts_with('-')) word.remove_prefix(1);
    if (digits() == 0) return false;
  }
  return word.empty();
}

/// What is wrong with a word that stands for a value; empty: nothing.
std::string trouble_of_word(std::string_view word) {
  if (word == "true" || word == "false" || word == "null" || is_json_number(word)) return "";
  const std::string shown = quotable(word);
  const std::string plain = sim::lower_case(word);
  if (plain == "true" || plain == "false" || plain == "null")
    return fmt::format("{} is not valid JSON; did you mean {}?", shown, plain);
  if (plain == "nan" || plain == "infinity" || plain == "inf") return fmt::format("JSON has no number {}", shown);
  if (plain == "none" || plain == "nil") return fmt::format("{} is not valid JSON; did you mean null?", shown);
  if (word.find_first_not_of(kNumberLetters) != std::string_view::npos)
    return fmt::format("a string needs quotes: \"{}\"", shown);
  const std::string_view unsigned_part = word.substr(word.find_first_not_of("+-") == 1 ? 1 : 0);
  if (word.starts_with('+') && is_json_number(unsigned_part))
    return fmt::format("a number cannot start with +; write {}", unsigned_part);
  const std::size_t significant = unsigned_part.find_first_not_of('0');
  if (unsigned_part.starts_with('0') && significant != std::string_view::npos &&
      is_json_number(unsigned_part.substr(significant)))
    return fmt::format("a number cannot have leading zeros; write {}{}", word.starts_with('-') ? "-" : "",
                       unsigned_part.substr(significant));
  if (unsigned_part.starts_with('.') && is_json_number("0" + std::string(unsigned_part)))
    return fmt::format("a number needs a digit before the decimal point; write {}0{}", word.starts_with('-') ? "-" : "",
                       unsigned_part);
  if (word.ends_with('.') && is_json_number(word.substr(0, word.size() - 1)))
    return fmt::format("a number needs a digit after the decimal point; write {}0", word);
  return fmt::format("{} is not a number", shown);
}

class Walk {
 public:
  explicit Walk(std::string_view text) : text_(text) {
    if (text_.starts_with(byte_order_mark)) text_.remove_prefix(byte_order_mark.size());
  }

  std::vector<JsonTrouble> run() {
    while (!stopped_) {
      at_ = std::min(text_.find_first_not_of(kBlanks, at_), text_.size());
      if (at_end() && wanted_ == Wanted::nothing) break;
      step();
    }
    return std::move(troubles_);
  }

 private:
  enum class Wanted : std::uint8_t { value, key, colon, comma, nothing };
  /// A bracket, by its place in the text.
  struct Open {
    char bracket;
    std::size_t at;
  };
  /// One that was closed by a bracket that is indented as if it closed another.
  struct Suspect {
    Open open;
    std::size_t closed_at;
  };

  [[nodiscard]] bool at_end() const { return at_ >= text_.size(); }
  [[nodiscard]] char here() const { return at_end() ? '\0' : text_[at_]; }
  [[nodiscard]] Place place_of(std::size_t at) const { return SourceCursor(text_).place_of_byte(at); }

  /// How to go on is plain. At the end of the text it is that end which is wrong.
  void slip(std::size_t at, std::string message) {
    if (!stopped_) troubles_.push_back({place_of(at), std::move(message), at_end()});
    stopped_ = stopped_ || troubles_.size() == kMostTroubles;
  }
  void slip(std::string message) { slip(at_, std::move(message)); }
  void fail(std::size_t at, std::string message) {
    slip(at, std::move(message));
    stopped_ = true;
  }
  void fail(std::string message) { fail(at_, std::move(message)); }

  [[nodiscard]] static char closer_of(const Open& open) { return open.bracket == '{' ? '}' : ']'; }
  [[nodiscard]] std::string said(const Open& open) const {
    const Place place = place_of(open.at);
    return fmt::format("the {} at line {}, column {}", open.bracket, place.line, place.column);
  }
  /// How many blanks begin the line of this byte.
  [[nodiscard]] std::size_t indent_of(std::size_t at) const {
    const std::size_t begin = text_.rfind('\n', at) + 1;
    return std::min(text_.find_first_not_of(" \t", begin), text_.size()) - begin;
  }

  void step() {
    if (at_end()) return ends_early();
    if (comment()) return;
    if (wanted_ == Wanted::nothing) return after_all();
    if (here() == '\'') return single_quotes();
    if (wanted_ == Wanted::value) return value();
    if (wanted_ == Wanted::key) return key();
    if (at_ == text_end_ && is_word_byte(here()))  // right behind a closing quote: `"a": "b, "c": 1`
      return fail(
          fmt::format("unexpected text after a closing quote: a quote is missing or extra, in or after the string at "
                      "column {} (inside a string, write \\\")",
                      place_of(text_begin_).column));
    if (wanted_ == Wanted::comma) return comma_or_end();
    if (here() != ':') return fail(fmt::format("a colon is missing after the key \"{}\"", quotable(key_)));
    go_on(Wanted::value);
  }

  /// Moves over one byte.
  void go_on(Wanted wanted, bool opened = false) {
    ++at_;
    wanted_ = wanted;
    opened_ = opened;
  }

  void after_all() {
    if (here() == '}' || here() == ']')
      fail(fmt::format("unmatched {}: all brackets are already closed", here()));
    else
      fail("unexpected text after the JSON value; a file holds exactly one value");
  }

  /// Told of the first, read over.
  bool comment() {
    const bool over_lines = text_.substr(at_, 2) == "/*";
    if (here() != '#' && text_.substr(at_, 2) != "//" && !over_lines) return false;
    if (!std::exchange(commented_, true))
      slip("JSON has no comments: add a \"//\": \"...\" member, which is ignored, or a \"note\"");
    const std::size_t end = over_lines ? text_.find("*/", at_ + 2) : text_.find('\n', at_);
    at_ = end == std::string_view::npos ? text_.size() : end + (over_lines ? 2 : 0);
    return true;
  }

  /// '...' where a text or a key may stand.
  void single_quotes() {
    const std::size_t end = text_.find_first_of("'\n", at_ + 1);
    const bool closed = end != std::string_view::npos && text_[end] == '\'';
    constexpr const char* message = "a string needs double quotes: \"...\", not '...'";
    if (!closed || (wanted_ != Wanted::key && wanted_ != Wanted::value)) return fail(message);
    slip(message);
    const std::string_view text = text_.substr(at_ + 1, end - at_ - 1);
    at_ = end + 1;
    if (wanted_ == Wanted::value) return value_is_over();
    key_ = text;
    wanted_ = Wanted::colon;
  }

  void ends_early() {
    if (open_.empty()) return fail("the file ends where a value was expected");
    const Open& last = open_.back();
    std::string message =
        fmt::format("the file ends, and {} is not closed: a {} is missing", said(last), closer_of(last));
    if (suspect_)
      message +=
          fmt::format("; it probably belongs to {}, because the closing bracket on line {} is indented differently",
                      said(suspect_->open), place_of(suspect_->closed_at).line);
    fail(std::move(message));
  }

  void close() {
    const Open open = open_.back();
    const bool alone = text_[text_.find_last_not_of(" \t", at_ - 1)] == '\n';
    if (!suspect_ && alone && indent_of(at_) != indent_of(open.at)) suspect_ = Suspect{open, at_};
    open_.pop_back();
    ++at_;
    value_is_over();
  }

  void value_is_over() {
    value_end_ = at_;
    wanted_ = open_.empty() ? Wanted::nothing : Wanted::comma;
  }

  void value() {
    const char c = here();
    if (c == '{' || c == '[') {
      if (open_.size() == json_depth_max) return fail(fmt::format("nested deeper than {} levels", json_depth_max));
      open_.push_back({c, at_});
      go_on(c == '{' ? Wanted::key : Wanted::value, true);
    } else if (c == '"') {
      string();
      value_is_over();
    } else if (c == ']' && opened_) {
      close();
    } else if (c == '}' || c == ']' || c == ',' || c == ':') {
      no_value(c);
    } else {
      word();
    }
  }

  void no_value(char c) {
    if (open_.empty()) return fail(fmt::format("expected a JSON object, found {}", c));
    if (open_.back().bracket == '{') return fail(fmt::format("the value of \"{}\" is missing", quotable(key_)));
    if (c == ',') {
      slip("extra comma: there is no value before it");
      ++at_;
    } else if (c == ']') {
      slip(comma_, "trailing comma: nothing follows it");
      close();
    } else if (c == '}') {
      mismatch();
    } else {
      fail(fmt::format("expected a value, found {}", c));
    }
  }

  void word() {
    const std::string_view word = take_word();
    if (word.empty()) return fail(fmt::format("expected a value, found {}", quotable(text_.substr(at_, 1))));
    if (std::string trouble = trouble_of_word(word); !trouble.empty()) {
      slip(at_ - word.size(), std::move(trouble));
      // The rest of a text of several words.
      if (word.find_first_not_of(kNumberLetters) != std::string_view::npos)
        at_ = std::min(text_.find_first_of(",]}\"\n", at_), text_.size());
    }
    value_is_over();
  }

  std::string_view take_word() {
    const std::size_t begin = at_;
    while (!at_end() && is_word_byte(here())) ++at_;
    return text_.substr(begin, at_ - begin);
  }

  void key() {
    const char c = here();
    if (c == '}' && !opened_) slip(comma_, "trailing comma: nothing follows it");
    if (c == '}') return close();
    if (c == ']') return mismatch();
    if (c == ',') {
      slip("extra comma: there is no member before it");
      ++at_;
      return;
    }
    if (c == '"') {
      string();
      if (!stopped_) key_ = text_.substr(text_begin_ + 1, text_end_ - text_begin_ - 2);
    } else {
      key_ = take_word();
      if (key_.empty()) return fail(fmt::format("expected a quoted key, found {}", c));
      slip(at_ - key_.size(), fmt::format("a key needs quotes: \"{}\"", quotable(key_)));
    }
    wanted_ = Wanted::colon;
  }

  void comma_or_end() {
    const char c = here();
    const Open& last = open_.back();
    const Wanted next = last.bracket == '{' ? Wanted::key : Wanted::value;
    if (c == ',') {
      comma_ = at_;
      go_on(next);
    } else if (c == closer_of(last)) {
      close();
    } else if (c == '}' || c == ']') {
      mismatch();
    } else if (c == '"' || c == '{' || c == '[' || is_word_byte(c)) {
      const std::uint32_t line = place_of(value_end_).line;
      slip(line == place_of(at_).line ? "a comma is missing before this"
                                      : fmt::format("a comma is missing after line {}", line));
      wanted_ = next;
      opened_ = false;
    } else {
      fail(fmt::format("expected a comma or {}, found {}", closer_of(last), quotable(text_.substr(at_, 1))));
    }
  }

  void mismatch() {
    const Open& last = open_.back();
    fail(fmt::format("expected a {} for {}, found {}", closer_of(last), said(last), here()));
  }

  /// Moves behind a string; a newline in it means that its end was forgotten.
  void string() {
    text_begin_ = at_;
    for (++at_; !at_end() && !stopped_; ++at_) {
      const auto byte = static_cast<unsigned char>(here());
      if (byte == '"') {
        text_end_ = ++at_;
        return;
      }
      if (byte == '\n' || byte == '\r') break;
      if (byte == '\t') return fail("write a tab inside a string as \\t");
      if (byte < 0x20) return fail(fmt::format("write control character {} inside a string as \\u{:04x}", byte, byte));
      if (byte == '\\') escape();
    }
    fail(text_begin_,
         at_end() ? "the file ends inside the string that starts here: it is truncated, or a closing quote is missing"
                  : "the string that starts here has no closing quote on its line (write a newline as \\n)");
  }

  /// Moves to the last byte of an escape.
  void escape() {
    const std::size_t begin = at_++;
    if (at_end() || here() == '\n') {
      --at_;
      return;  // the text has no end
    }
    if (here() != 'u') {
      if (std::string_view("\"\\/bfnrt").find(here()) == std::string_view::npos)
        fail(begin, fmt::format("invalid escape {}; expected \\\" \\\\ \\/ \\b \\f \\n \\r \\t or \\u and four hex "
                                "digits; write a backslash as \\\\",
                                quotable(text_.substr(begin, 2))));
      return;
    }
    const auto unit = hex_unit(begin);
    if (!unit || *unit < 0xd800 || *unit > 0xdfff) return;
    if (*unit < 0xdc00 && text_.substr(at_ + 1, 2) == "\\u") {
      const auto low = hex_unit(at_ + 1);
      if (!low || (*low >= 0xdc00 && *low <= 0xdfff)) return;
    }
    fail(begin, "unpaired surrogate: \\ud800..\\udbff and \\udc00..\\udfff must come in pairs");
  }

  /// The four hex digits of the escape that begins at `begin`.
  std::optional<unsigned> hex_unit(std::size_t begin) {
    const std::string_view digits = text_.substr(begin + 2, 4);
    unsigned unit = 0;
    const char* const end = std::from_chars(digits.data(), digits.data() + digits.size(), unit, 16).ptr;
    at_ = begin + 2 + static_cast<std::size_t>(end - digits.data());
    if (at_ < begin + 6) {
      fail(begin, "\\u needs four hex digits, such as \\u00e9");
      return std::nullopt;
    }
    --at_;
    return unit;
  }

  std::string_view text_;
  std::size_t at_ = 0;
  Wanted wanted_ = Wanted::value;
  bool opened_ = false;  // the last bracket, just now: it may be closed again
  std::vector<Open> open_;
  std::optional<Suspect> suspect_;
  std::string_view key_;
  std::size_t text_begin_ = 0;  // the last text, with its quotes
  std::size_t text_end_ = 0;
  std::size_t value_end_ = 0;  // behind the last value
  std::size_t comma_ = 0;      // the last one
  bool commented_ = false;     // and that was told
  bool stopped_ = false;       // how to read on is not clear
  std::vector<JsonTrouble> troubles_;
};

}  // namespace

std::vector<JsonTrouble> json_troubles(std::string_view text) { return Walk(text).run(); }

std::optional<JsonTrouble> json_trouble(std::string_view text) {
  std::vector<JsonTrouble> troubles = json_troubles(text);
  return troubles.empty() ? std::nullopt : std::optional(std::move(troubles.front()));
}

std::string why_no_json(std::string_view text) {
  const auto foreign = first_invalid_utf8(text);
  if (foreign && sim::begins_character(text[*foreign]) &&
      std::ranges::none_of(text.substr(*foreign + 1), sim::begins_character)) {
    text = text.substr(0, *foreign);  // the file ends within a letter
  } else if (foreign) {
    const Place place = SourceCursor(text).place_of_byte(*foreign);
    return fmt::format("line {}, column {}: this byte is not valid UTF-8", place.line, place.column);
  }
  const std::optional<JsonTrouble> trouble = json_trouble(text);
  if (!trouble) return "a number is too large";
  if (!trouble->cut)
    return fmt::format("line {}, column {}: {}", trouble->place.line, trouble->place.column, trouble->message);
  const std::size_t end = text.find_last_not_of(kBlanks) + 1;
  if (end == 0) return "the file is empty";
  return fmt::format("the file is truncated (line {})", std::ranges::count(text.substr(0, end), '\n') + 1);
}

}  // namespace orrery::scenario
