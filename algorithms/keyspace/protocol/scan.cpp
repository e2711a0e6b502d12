// Implements KEYS and SCAN. A cursor is a position in the space of 32-bit key hashes, so it is valid on every member
// and across any writes: an iteration returns each key that exists throughout exactly once. Keys are not indexed by
// hash, so each call looks at all of them. In return an iteration takes few calls, however small its COUNT.
#include <algorithm>
#include <charconv>
#include <utility>

#include "algorithms/keyspace/protocol/keyspace.hpp"
#include "algorithms/keyspace/protocol/resp_replies.hpp"

namespace orrery::keyspace {
namespace {

constexpr std::uint64_t cursor_end = std::uint64_t{1} << 32U;
constexpr std::uint64_t scan_calls_max = 256;

/// Matches `letter` against a set such as `[^a-z]`, and removes the set from `glob`, which starts after the `[`.
bool take_glob_set(std::string_view& glob, unsigned char letter) {
  const auto take = [&] {
    const auto first = static_cast<unsigned char>(glob.front());
    glob.remove_prefix(1);
    return first;
  };
  const bool negated = glob.starts_with('^');
  if (negated) take();
  bool found = false;
  while (!glob.empty()) {
    const unsigned char first = take();
    if (first == ']') break;
    if (first == '\\' && !glob.empty()) {
      found = take() == letter || found;
    } else if (glob.size() >= 2 && glob.front() == '-') {
      take();
      const unsigned char last = take();
      found = found || (letter >= std::min(first, last) && letter <= std::max(first, last));
    } else {
      found = found || first == letter;
    }
  }
  return found != negated;
}

/// Matches `letter` against the first element of `glob`, and removes that element.
bool take_glob_element(std::string_view& glob, char letter) {
  char first = glob.front();
  glob.remove_prefix(1);
  if (first == '?') return true;
  if (first == '[') return take_glob_set(glob, static_cast<unsigned char>(letter));
  if (first == '\\' && !glob.empty()) {
    first = glob.front();
    glob.remove_prefix(1);
  }
  return first == letter;
}

/// Only the last `*` is ever retried, so the time is at most the product of the two lengths.
bool matches_glob(std::string_view glob, std::string_view key) {
  std::optional<std::pair<std::string_view, std::string_view>> after_star;
  while (!key.empty()) {
    if (glob.starts_with('*')) {
      glob.remove_prefix(1);
      if (glob.empty()) return true;
      after_star = {glob, key};
    } else if (!glob.empty() && take_glob_element(glob, key.front())) {
      key.remove_prefix(1);
    } else if (after_star) {
      after_star->second.remove_prefix(1);
      glob = after_star->first;
      key = after_star->second;
    } else {
      return false;
    }
  }
  return glob.find_first_not_of('*') == std::string_view::npos;
}

}  // namespace

Result Keyspace::list_keys(const Command& command) const {
  std::uint64_t begin = 0;
  std::uint64_t end = cursor_end;
  if (command.verb == Verb::scan) {
    std::from_chars(command.expected.data(), command.expected.data() + command.expected.size(), begin);
    begin = std::min(begin, cursor_end);
    const auto wanted = static_cast<std::uint64_t>(command.number);
    if (wanted < items.size())
      end = std::min(end, begin + std::max(cursor_end * wanted / items.size(), cursor_end / scan_calls_max));
  }
  std::string keys;
  std::size_t count = 0;
  items.for_each([&](const Item& item) {
    const std::uint64_t position = mix(name_hash(item.key), 0) % cursor_end;
    if (position < begin || position >= end || keys.size() > answer_bytes_max) return;
    if (!matches_glob(command.value, item.key)) return;
    resp::put_bulk(keys, item.key);
    ++count;
  });
  if (command.verb == Verb::keys) return encoded_result(resp::array(count) + keys);
  if (mutant(Mutant::scan_skips_keys)) end += (end - begin) / 8;
  const std::string cursor = std::to_string(end < cursor_end ? end : 0);
  return encoded_result(resp::array(2) + resp::bulk(cursor) + resp::array(count) + keys);
}

}  // namespace orrery::keyspace
