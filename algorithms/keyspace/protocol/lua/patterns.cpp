// A backtracking matcher. Character classes are those of ASCII, whatever the locale.
#include "algorithms/keyspace/protocol/lua/patterns.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "algorithms/keyspace/protocol/lua/sandbox.hpp"
#include "algorithms/keyspace/protocol/script.hpp"

namespace orrery::keyspace::lua {
namespace {

using Position = std::string_view::size_type;

constexpr bool is_between(char letter, char first, char last) {
  const auto code = static_cast<unsigned char>(letter);
  return code >= static_cast<unsigned char>(first) && code <= static_cast<unsigned char>(last);
}

/// Whether `letter` matches `%name`.
bool is_in_class(char letter, char name) {
  const bool negated = is_between(name, 'A', 'Z');
  const bool lower = is_between(letter, 'a', 'z');
  const bool upper = is_between(letter, 'A', 'Z');
  const bool digit = is_between(letter, '0', '9');
  switch (negated ? name - 'A' + 'a' : name) {
    case 'a':
      return (lower || upper) != negated;
    case 'c':
      return (is_between(letter, '\0', '\x1f') || letter == '\x7f') != negated;
    case 'd':
      return digit != negated;
    case 'l':
      return lower != negated;
    case 'p':
      return (is_between(letter, '!', '~') && !lower && !upper && !digit) != negated;
    case 's':
      return (is_between(letter, '\t', '\r') || letter == ' ') != negated;
    case 'u':
      return upper != negated;
    case 'w':
      return (lower || upper || digit) != negated;
    case 'x':
      return (digit || is_between(letter, 'a', 'f') || is_between(letter, 'A', 'F')) != negated;
    case 'z':
      return (letter == '\0') != negated;
    default:
      return letter == name;
  }
}

/// `set` is what stands between the brackets.
bool is_in_set(char letter, std::string_view set) {
  const bool negated = set.starts_with('^');
  for (Position at = negated ? 1 : 0; at < set.size(); ++at) {
    bool found = letter == set[at];
    if (set[at] == '%' && at + 1 < set.size()) {
      found = is_in_class(letter, set[++at]);
    } else if (at + 2 < set.size() && set[at + 1] == '-') {
      found = is_between(letter, set[at], set[at + 2]);
      at += 2;
    }
    if (found) return !negated;
  }
  return negated;
}

/// `element` matches a single character: it is a literal, `.`, a class or a set.
bool is_element(char letter, std::string_view element) {
  if (element.front() == '%') return is_in_class(letter, element[1]);
  if (element.front() == '[') return is_in_set(letter, element.substr(1, element.size() - 2));
  return element.front() == '.' || element.front() == letter;
}

class Matcher {
 public:
  /// In Lua 5.1 a pattern ends at its first zero byte.
  Matcher(lua_State* state, std::string_view text, std::string_view pattern)
      : state_(state), sandbox_(Sandbox::of(state)), text_(text), pattern_(pattern.substr(0, pattern.find('\0'))) {
    sandbox_.charge(steps_for_bytes(pattern.size()));
  }

  /// Removes a leading `^` from the pattern. Returns whether there was one.
  bool take_anchor() {
    const bool anchored = pattern_.starts_with('^');
    pattern_.remove_prefix(anchored ? 1 : 0);
    return anchored;
  }

  /// Returns the end of the match that starts at `begin`, if there is one.
  std::optional<Position> match_at(Position begin) {
    captures_.clear();
    const std::optional<Position> end = match(begin, pattern_, 0);
    if (end) whole_ = text_.substr(begin, *end - begin);
    return end;
  }

  [[nodiscard]] std::string_view whole() const { return whole_; }

  /// Pushes a capture of the last match. A pattern without captures has the whole match as its first.
  void push_capture(std::size_t index) const {
    if (index == 0 && captures_.empty()) return push_charged(whole_);
    if (index >= captures_.size()) raise(state_, "invalid capture index");
    const Capture& capture = captures_[index];
    if (capture.is_position) return lua_pushinteger(state_, static_cast<lua_Integer>(capture.begin + 1));
    if (!capture.end) raise(state_, "unfinished capture");
    push_charged(text_.substr(capture.begin, *capture.end - capture.begin));
  }

  /// Pushes all captures, and at least `least` values. Returns their number.
  [[nodiscard]] int push_captures(std::size_t least) const {
    const std::size_t count = std::max(captures_.size(), least);
    luaL_checkstack(state_, static_cast<int>(count), "too many captures");
    for (std::size_t index = 0; index < count; ++index) push_capture(index);
    return static_cast<int>(count);
  }

 private:
  struct Capture {
    Position begin = 0;
    std::optional<Position> end{};
    bool is_position = false;
  };
  static constexpr int depth_max = 200;

  void push_charged(std::string_view text) const {
    sandbox_.charge(steps_for_bytes(text.size()));
    push_string(state_, text);
  }

  std::optional<Position> match(Position at, std::string_view pattern, int depth) {
    if (depth > depth_max) raise(state_, "pattern too complex");
    while (true) {
      sandbox_.charge(1);
      if (pattern.empty()) return at;
      if (pattern == "$") return at == text_.size() ? std::optional(at) : std::nullopt;
      if (pattern.front() == '(') return open_capture(at, pattern.substr(1), depth);
      if (pattern.front() == ')') return close_capture(at, pattern.substr(1), depth);
      std::optional<Position> next;
      if (pattern.starts_with("%b")) {
        next = match_balanced(at, pattern);
      } else if (pattern.starts_with("%f")) {
        next = match_frontier(at, pattern);
      } else if (pattern.size() > 1 && pattern.front() == '%' && is_between(pattern[1], '0', '9')) {
        next = match_back_reference(at, pattern);
      } else {
        const std::string_view element = take_element(pattern);
        if (!pattern.empty() && std::string_view("?*+-").contains(pattern.front()))
          return match_repeated(at, element, pattern, depth);
        if (has_element_at(at, element)) next = at + 1;
      }
      if (!next) return std::nullopt;
      at = *next;
    }
  }

  std::string_view take_element(std::string_view& pattern) const {
    Position size = 1;
    if (pattern.front() == '%') {
      if (++size > pattern.size()) raise(state_, "malformed pattern (ends with '%')");
    } else if (pattern.front() == '[') {
      const Position first = pattern.starts_with("[^") ? 2 : 1;  // a `]` there is a member of the set
      size = first;
      while (size < pattern.size() && (size == first || pattern[size] != ']')) size += pattern[size] == '%' ? 2U : 1U;
      if (++size > pattern.size()) raise(state_, "malformed pattern (missing ']')");
    }
    sandbox_.charge(static_cast<std::int64_t>(size / 4));
    const std::string_view element = pattern.substr(0, size);
    pattern.remove_prefix(size);
    return element;
  }

  [[nodiscard]] bool has_element_at(Position at, std::string_view element) const {
    sandbox_.charge(static_cast<std::int64_t>(1 + element.size() / 4));
    return at < text_.size() && is_element(text_[at], element);
  }

  /// `pattern` starts with the quantifier of `element`.
  std::optional<Position> match_repeated(Position at, std::string_view element, std::string_view pattern, int depth) {
    const char quantifier = pattern.front();
    pattern.remove_prefix(1);
    if (quantifier == '-')
      for (;; ++at) {
        if (const std::optional<Position> end = match(at, pattern, depth + 1)) return end;
        if (!has_element_at(at, element)) return std::nullopt;
      }
    Position count = 0;
    while ((quantifier != '?' || count == 0) && has_element_at(at + count, element)) ++count;
    for (; count > 0; --count)
      if (const std::optional<Position> end = match(at + count, pattern, depth + 1)) return end;
    return quantifier == '+' ? std::nullopt : match(at, pattern, depth + 1);
  }

  std::optional<Position> open_capture(Position at, std::string_view pattern, int depth) {
    if (captures_.size() == LUA_MAXCAPTURES) raise(state_, "too many captures");
    const bool is_position = pattern.starts_with(')');
    captures_.push_back({at, std::nullopt, is_position});
    const std::optional<Position> end = match(at, pattern.substr(is_position ? 1 : 0), depth + 1);
    if (!end) captures_.pop_back();
    return end;
  }

  std::optional<Position> close_capture(Position at, std::string_view pattern, int depth) {
    std::size_t after = captures_.size();
    while (after > 0 && (captures_[after - 1].end || captures_[after - 1].is_position)) --after;
    if (after == 0) raise(state_, "invalid pattern capture");
    captures_[after - 1].end = at;
    const std::optional<Position> end = match(at, pattern, depth + 1);
    if (!end) captures_[after - 1].end.reset();
    return end;
  }

  // Each of these removes its item from the front of `pattern`.

  std::optional<Position> match_balanced(Position at, std::string_view& pattern) const {
    if (pattern.size() < 4) raise(state_, "unbalanced pattern");
    const char opening = pattern[2];
    const char closing = pattern[3];
    pattern.remove_prefix(4);
    if (at == text_.size() || text_[at] != opening) return std::nullopt;
    for (std::size_t open = 1; ++at < text_.size();) {
      sandbox_.charge(1);
      if (text_[at] == closing && --open == 0) return at + 1;
      if (text_[at] != closing && text_[at] == opening) ++open;
    }
    return std::nullopt;
  }

  std::optional<Position> match_frontier(Position at, std::string_view& pattern) const {
    pattern.remove_prefix(2);
    if (!pattern.starts_with('[')) raise(state_, "missing '[' after '%f' in pattern");
    const std::string_view set = take_element(pattern);
    const char before = at == 0 ? '\0' : text_[at - 1];
    const char after = at == text_.size() ? '\0' : text_[at];
    return !is_element(before, set) && is_element(after, set) ? std::optional(at) : std::nullopt;
  }

  std::optional<Position> match_back_reference(Position at, std::string_view& pattern) const {
    const auto number = static_cast<std::size_t>(pattern[1] - '0');
    pattern.remove_prefix(2);
    if (number == 0 || number > captures_.size()) raise(state_, "invalid capture index");
    const Capture& capture = captures_[number - 1];
    if (capture.is_position) return std::nullopt;
    if (!capture.end) raise(state_, "invalid capture index");
    const std::string_view captured = text_.substr(capture.begin, *capture.end - capture.begin);
    sandbox_.charge(steps_for_bytes(captured.size()));
    return text_.substr(at).starts_with(captured) ? std::optional(at + captured.size()) : std::nullopt;
  }

  lua_State* state_;
  Sandbox& sandbox_;
  std::string_view text_;
  std::string_view pattern_;
  std::vector<Capture> captures_;
  std::string_view whole_;
};

/// Where string.find and string.match start, from their third argument.
Position start_position(lua_State* state, std::string_view text) {
  const lua_Integer given = luaL_optinteger(state, 3, 1);
  const lua_Integer size = std::ssize(text);
  return static_cast<Position>(std::clamp<lua_Integer>(given < 0 ? size + given : given - 1, 0, size));
}

int push_range(lua_State* state, Position begin, Position end) {
  lua_pushinteger(state, static_cast<lua_Integer>(begin + 1));
  lua_pushinteger(state, static_cast<lua_Integer>(end));
  return 2;
}

int find_plain(lua_State* state, std::string_view text, std::string_view wanted) {
  Sandbox& sandbox = Sandbox::of(state);
  for (Position at = start_position(state, text); at + wanted.size() <= text.size(); ++at) {
    const Position skipped = wanted.empty() ? 0 : std::min(text.find(wanted.front(), at), text.size()) - at;
    sandbox.charge(1 + steps_for_bytes(skipped + wanted.size()));
    at += skipped;
    if (text.substr(at).starts_with(wanted)) return push_range(state, at, at + wanted.size());
  }
  lua_pushnil(state);
  return 1;
}

int search_pattern(lua_State* state, bool with_range) {
  const std::string_view text = string_argument(state, 1);
  Matcher matcher(state, text, string_argument(state, 2));
  const bool anchored = matcher.take_anchor();
  for (Position at = start_position(state, text); at <= text.size(); ++at) {
    if (const std::optional<Position> end = matcher.match_at(at)) {
      const int range = with_range ? push_range(state, at, *end) : 0;
      return range + matcher.push_captures(with_range ? 0 : 1);
    }
    if (anchored) break;
  }
  lua_pushnil(state);
  return 1;
}

/// The upvalues are the text, the pattern and the position at which to continue.
int next_match(lua_State* state) {
  const std::string_view text = string_argument(state, lua_upvalueindex(1));
  Matcher matcher(state, text, string_argument(state, lua_upvalueindex(2)));
  for (auto at = static_cast<Position>(lua_tointeger(state, lua_upvalueindex(3))); at <= text.size(); ++at)
    if (const std::optional<Position> end = matcher.match_at(at)) {
      lua_pushinteger(state, static_cast<lua_Integer>(std::max(*end, at + 1)));
      lua_replace(state, lua_upvalueindex(3));
      return matcher.push_captures(1);
    }
  return 0;
}

/// The result of string.gsub. It is outside Lua's memory, so its size is bounded by charging for every byte.
class Replaced {
 public:
  explicit Replaced(lua_State* state) : state_(state) {}

  void add(std::string_view text) {
    Sandbox::of(state_).charge(static_cast<std::int64_t>(1 + text.size() / 8));
    text_ += text;
  }

  /// Adds the replacement for the last match, according to the third argument.
  void add_replacement(const Matcher& matcher) {
    if (lua_isstring(state_, 3) != 0) return add_template(matcher, string_argument(state_, 3));
    if (lua_istable(state_, 3)) {
      matcher.push_capture(0);
      lua_gettable(state_, 3);
    } else {
      lua_pushvalue(state_, 3);
      lua_call(state_, matcher.push_captures(1), 1);
    }
    const bool keeps_match = lua_toboolean(state_, -1) == 0;
    if (!keeps_match && lua_isstring(state_, -1) == 0)
      raise(state_, fmt::format("invalid replacement value (a {})", luaL_typename(state_, -1)));
    add(keeps_match ? matcher.whole() : string_argument(state_, -1));
    lua_pop(state_, 1);
  }

  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  void add_template(const Matcher& matcher, std::string_view replacement) {
    for (Position escape = replacement.find('%'); escape != std::string_view::npos; escape = replacement.find('%')) {
      add(replacement.substr(0, escape));
      const char letter = escape + 1 < replacement.size() ? replacement[escape + 1] : '\0';
      replacement.remove_prefix(std::min(escape + 2, replacement.size()));
      if (is_between(letter, '1', '9')) {
        matcher.push_capture(static_cast<std::size_t>(letter - '1'));
        add(string_argument(state_, -1));
        lua_pop(state_, 1);
      } else {
        add(letter == '0' ? matcher.whole() : std::string_view(&letter, 1));
      }
    }
    add(replacement);
  }

  lua_State* state_;
  std::string text_;
};

}  // namespace

int find_pattern(lua_State* state) {
  const std::string_view text = string_argument(state, 1);
  const std::string_view pattern = string_argument(state, 2);
  Sandbox::of(state).charge(steps_for_bytes(pattern.size()));
  const bool is_plain = pattern.substr(0, pattern.find('\0')).find_first_of("^$*+?.([%-") == std::string_view::npos;
  return is_plain || lua_toboolean(state, 4) != 0 ? find_plain(state, text, pattern) : search_pattern(state, true);
}

int match_pattern(lua_State* state) { return search_pattern(state, false); }

int iterate_pattern(lua_State* state) {
  luaL_checkstring(state, 1);
  luaL_checkstring(state, 2);
  lua_settop(state, 2);
  lua_pushinteger(state, 0);
  lua_pushcclosure(state, guarded<next_match>, 3);
  return 1;
}

int replace_pattern(lua_State* state) {
  const std::string_view text = string_argument(state, 1);
  Matcher matcher(state, text, string_argument(state, 2));
  if (lua_isstring(state, 3) == 0 && !lua_istable(state, 3) && !lua_isfunction(state, 3))
    luaL_argerror(state, 3, "string/function/table expected");
  const lua_Integer most = luaL_optinteger(state, 4, std::ssize(text) + 1);
  const bool anchored = matcher.take_anchor();
  Replaced result(state);
  lua_Integer count = 0;
  Position copied = 0;
  for (Position at = 0; at <= text.size() && count < most;) {
    const std::optional<Position> end = matcher.match_at(at);
    if (end) {
      ++count;
      result.add(text.substr(copied, at - copied));
      result.add_replacement(matcher);
      copied = *end;
    }
    if (anchored) break;
    at = std::max(end.value_or(0), at + 1);
  }
  result.add(text.substr(copied));
  push_string(state, result.text());
  lua_pushinteger(state, count);
  return 2;
}

}  // namespace orrery::keyspace::lua
