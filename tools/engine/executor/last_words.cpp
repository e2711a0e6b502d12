// Numbers that change from one process to the next are blanked, so that a report of a crash can be compared.
#include "tools/engine/executor/last_words.hpp"

#include <algorithm>
#include <array>
#include <csignal>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/wait.h>

#include "sim/language/words.hpp"

namespace orrery::campaign {
namespace {

constexpr std::size_t lines_kept = 40;

constexpr std::array<std::pair<int, std::string_view>, 9> signal_names{{{SIGSEGV, "segmentation fault"},
                                                                        {SIGABRT, "abort"},
                                                                        {SIGFPE, "arithmetic error"},
                                                                        {SIGBUS, "bus error"},
                                                                        {SIGILL, "illegal instruction"},
                                                                        {SIGKILL, "killed"},
                                                                        {SIGTERM, "terminated"},
                                                                        {SIGTRAP, "trap"},
                                                                        {SIGXCPU, "no processor time left"}}};

bool is_hex(char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F'); }
bool is_digit(char c) { return c >= '0' && c <= '9'; }

/// The line without what differs from one process to the next.
std::string blanked(std::string_view line) {
  std::string text;
  for (std::size_t i = 0; i < line.size();) {
    const std::string_view rest = line.substr(i);
    const auto end_of = [&](std::size_t from, bool (*part)(char)) {
      return static_cast<std::size_t>(
          std::find_if_not(rest.begin() + static_cast<std::ptrdiff_t>(from), rest.end(), part) - rest.begin());
    };
    if (const std::size_t end = rest.starts_with("0x") ? end_of(2, is_hex) : 0; end > 2) {
      text += "0x..";
      i += end;
    } else if (const std::size_t close = rest.starts_with("==") ? end_of(2, is_digit) : 0;
               close > 2 && rest.substr(close).starts_with("==")) {
      text += "==..==";
      i += close + 2;
    } else {
      const char c = rest.front();
      if (static_cast<unsigned char>(c) >= ' ' && c != '\x7f') text += c;
      ++i;
    }
  }
  return text;
}

std::vector<std::string> lines_of(std::string_view words) {
  std::vector<std::string> lines;
  for (const std::string_view part : sim::parts_of(words, '\n'))
    if (std::string line = blanked(part); line.find_first_not_of("= ") != std::string::npos)
      lines.push_back(std::move(line));
  return lines;
}

bool mentions(std::string_view line, std::string_view part) { return line.find(part) != std::string_view::npos; }

bool is_word(char c) { return is_digit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; }

/// Whether the number that begins behind `before` is a line or a column: `raft.c:12`, `raft.c:12:3`.
bool is_place_in_code(std::string_view before) {
  while (before.ends_with(':')) {
    before.remove_suffix(1);
    std::size_t begin = before.size();
    while (begin > 0 && is_word(before[begin - 1])) --begin;
    if (begin == before.size() || begin == 0) return false;
    if (before[begin - 1] == '.' && !is_digit(before[begin])) return true;  // the ending of a file's name
    before = before.substr(0, begin);
  }
  return false;
}

/// Whether a word is a number that may be another one next time: also `7f3a`, `12ms` and `3rd`, but not `int32_t`.
bool is_number(std::string_view word) {
  constexpr std::size_t shortest_hex = 4;
  const bool has_digit = std::any_of(word.begin(), word.end(), is_digit);
  return is_digit(word.front()) ||
         (has_digit && word.size() >= shortest_hex && std::all_of(word.begin(), word.end(), is_hex));
}

/// Here a sanitizer begins to speak.
bool begins_report(const std::string& line) { return mentions(line, "Sanitizer") || mentions(line, "runtime error:"); }

constexpr std::string_view summary = "SUMMARY: ";
bool sums_up(const std::string& line) { return mentions(line, summary); }

}  // namespace

std::string death_of(int wait_status) {
  if (!WIFSIGNALED(wait_status)) return fmt::format("status {}", WEXITSTATUS(wait_status));
  const int number = WTERMSIG(wait_status);
  const auto* const known =
      std::find_if(signal_names.begin(), signal_names.end(), [&](const auto& each) { return each.first == number; });
  if (known == signal_names.end()) return fmt::format("signal {}", number);
  return fmt::format("signal {} ({})", number, known->second);
}

std::string readable_words(std::string_view written) {
  std::vector<std::string> lines = lines_of(written);
  const auto report = std::find_if(lines.begin(), lines.end(), begins_report);
  if (report != lines.end()) {
    lines.erase(lines.begin(), report);
    if (lines.size() > lines_kept) {
      // A deep stack is cut; what sums the report up stands below it.
      const auto cut = lines.begin() + lines_kept - 1;
      const auto sum = std::find_if(cut, lines.end(), sums_up);
      if (sum != lines.end()) std::iter_swap(cut, sum);
      lines.resize(lines_kept);
    }
  } else if (lines.size() > lines_kept) {
    lines.erase(lines.begin(), lines.end() - static_cast<std::ptrdiff_t>(lines_kept));
  }
  return fmt::format("{}", fmt::join(lines, "\n"));
}

std::string telling_line(std::string_view words) {
  const std::vector<std::string> lines = lines_of(words);
  for (const std::string_view mark : {summary, std::string_view("runtime error:")})
    for (const std::string& line : lines)
      if (mentions(line, mark)) return line;
  return lines.empty() ? "" : lines.back();
}

std::string kind_of_death(std::string_view line) {
  if (mentions(line, "Assertion")) return std::string(line);
  std::string kind;
  for (std::size_t at = 0; at < line.size();) {
    const std::size_t end = static_cast<std::size_t>(
        std::find_if_not(line.begin() + static_cast<std::ptrdiff_t>(at), line.end(), is_word) - line.begin());
    const std::string_view word = line.substr(at, end - at);
    const bool is_open = !word.empty() && is_number(word) && word != "0x" && !is_place_in_code(line.substr(0, at));
    if (is_open && (kind.ends_with(" -") || kind.ends_with("(-"))) kind.pop_back();  // its sign
    if (word.empty())
      kind += line[at++];
    else
      kind += is_open ? "#" : word;
    at += word.size();
  }
  return kind;
}

}  // namespace orrery::campaign
