// A quote is special only at the start of a cell, so the one in `it's` is an ordinary character.
#include "tools/base/input/cells.hpp"

#include <nlohmann/json.hpp>

#include "sim/language/words.hpp"

namespace orrery::tools {

std::string_view trimmed(std::string_view text, std::string_view what) { return sim::trimmed(text, what); }

bool is_quoted(std::string_view word) {
  return word.size() > 1 && (word.front() == '"' || word.front() == '\'') && word.front() == word.back();
}

std::string unquoted(std::string_view word) {
  if (!is_quoted(word)) return std::string(word);
  if (word.front() == '"')
    if (const auto json = nlohmann::json::parse(word, nullptr, false); json.is_string()) return json.get<std::string>();
  std::string text;
  for (std::size_t at = 1; at + 1 < word.size(); ++at) {
    text.push_back(word[at]);
    if (word[at] == word.front() && word[at + 1] == word[at]) ++at;
  }
  return text;
}

std::vector<std::string_view> cells_of(std::string_view line, std::string_view separators) {
  std::vector<std::string_view> cells;
  std::size_t begin = 0;
  char quote = '\0';
  for (std::size_t at = 0; at <= line.size(); ++at) {
    const bool over = at == line.size();
    if (!over && quote != '\0') {
      if (line[at] == quote) quote = '\0';
    } else if (!over && (line[at] == '"' || line[at] == '\'') && trimmed(line.substr(begin, at - begin)).empty()) {
      quote = line[at];
    } else if (over || separators.contains(line[at])) {
      cells.push_back(trimmed(line.substr(begin, at - begin)));
      begin = at + 1;
    }
  }
  return cells;
}

std::vector<std::string_view> lines_of(std::string_view text) {
  std::vector<std::string_view> lines;
  for (const std::string_view line : sim::parts_of(text, '\n'))
    if (!trimmed(line).empty()) lines.push_back(line);
  if (!lines.empty() && lines.front().size() == 5 && lines.front().starts_with("sep=")) lines.erase(lines.begin());
  return lines;
}

}  // namespace orrery::tools
