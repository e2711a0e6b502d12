// Numbers are rounded here and nowhere else: reports for machines hold them exactly.
#include "tools/base/console/text.hpp"

#include <algorithm>
#include <array>
#include <optional>

#include <fmt/format.h>

#include "sim/language/nearest.hpp"
#include "sim/language/words.hpp"
#include "sim/scenario/error.hpp"
#include "sim/scenario/source_text.hpp"

namespace orrery::tools {
namespace {

constexpr std::string_view plain_in_shell = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./=:,+@%#";

/// Whether the word would not survive between quotes, because something other than the shell reads it first: a
/// terminal, the log of a CI job, GitHub's expressions, or YAML, for which U+2028 and U+2029 end a line.
bool needs_escapes(std::string_view word) {
  return visible(word) != word || word.contains("${{") || word.contains("\u2028") || word.contains("\u2029");
}

/// One line of ASCII that every POSIX shell expands to the word. dash has no `$'...'`.
std::string escaped_word(std::string_view word) {
  const std::size_t end = word.find_last_not_of('\n') + 1;
  std::string format;
  for (const char letter : word.substr(0, end)) {
    const bool is_special = std::string_view("%#:").contains(letter) || (letter == '-' && format.empty());
    if (letter == ' ' || (plain_in_shell.contains(letter) && !is_special))
      format += letter;
    else
      format += fmt::format("\\{:03o}", static_cast<unsigned char>(letter));
  }
  // A command substitution drops the newlines at its end. IFS is a space, a tab and a newline.
  return fmt::format(R"sh("$(printf '{}'){}")sh", format,
                     sim::replaced(std::string(word.substr(end)), "\n", "${IFS#??}"));
}

std::string three_digits(double value) { return fmt::format("{:.{}f}", value, value < 10 ? 2 : value < 100 ? 1 : 0); }

}  // namespace

std::string grouped(std::uint64_t number) {
  std::string digits = fmt::format("{}", number);
  for (std::size_t at = digits.size(); at > 3;) digits.insert(at -= 3, ",");
  return digits;
}

std::string rough_time(std::uint64_t nanoseconds) {
  const auto value = static_cast<double>(nanoseconds);
  if (value < 1e3) return fmt::format("{} ns", nanoseconds);
  if (value < 1e6) return three_digits(value / 1e3) + " us";
  if (value < 1e9) return three_digits(value / 1e6) + " ms";
  return three_digits(value / 1e9) + " s";
}

Duration round_ms(Duration duration) {
  constexpr std::int64_t ms = 1'000'000;
  if (duration.count() < ms) return duration;
  return Duration((duration.count() + ms / 2) / ms * ms);
}

std::string rough_count(double count) {
  if (count < 1e3) return three_digits(count);
  if (count < 1e6) return three_digits(count / 1e3) + " k";
  return three_digits(count / 1e6) + " M";
}

std::string shell_word(std::string_view word) {
  if (needs_escapes(word)) return escaped_word(word);
  if (!word.empty() && word.front() != '#' && word.find_first_not_of(plain_in_shell) == std::string_view::npos)
    return std::string(word);
  std::string out = "'";
  for (const char letter : word) letter == '\'' ? out += "'\\''" : out += letter;
  return out + "'";
}

namespace {

/// GitHub Actions obeys a line that begins with `::warning::`. It, Azure Pipelines and TeamCity obey `##...[` anywhere.
std::string without_ci_commands(std::string text) {
  if (sim::trimmed(text).starts_with("::") && text.find("::") != text.rfind("::"))
    text.replace(text.find(':'), 1, "\\u003a");
  for (const std::string command : {"##[", "##vso[", "##teamcity["})
    text = sim::replaced(std::move(text), command, "#\\u0023" + command.substr(2));
  return text;
}

}  // namespace

std::string visible(std::string_view text) {
  std::string shown;
  while (const std::optional<std::size_t> invalid = scenario::first_invalid_utf8(text)) {
    shown += scenario::without_controls(text.substr(0, *invalid));
    shown += fmt::format("\\x{:02x}", static_cast<unsigned char>(text[*invalid]));
    text.remove_prefix(*invalid + 1);
  }
  return without_ci_commands(shown + scenario::without_controls(text));
}

std::string visible_lines(std::string_view text) {
  std::string lines;
  for (std::size_t end = 0; (end = text.find('\n')) != std::string_view::npos; text.remove_prefix(end + 1))
    lines += visible(text.substr(0, end)) + '\n';
  return lines + visible(text);
}

std::string did_you_mean(std::string_view given, std::span<const std::string> names) {
  const auto meant = sim::nearest(given, names);
  return meant ? fmt::format("; did you mean \"{}\"?", *meant) : std::string();
}

std::string counted(std::uint64_t count, std::string_view thing) {
  return fmt::format("{} {}{}", grouped(count), thing, count == 1 ? "" : "s");
}

}  // namespace orrery::tools
