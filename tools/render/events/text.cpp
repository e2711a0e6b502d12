// Times are formatted with integers alone, so the text is the same on every machine.
#include "tools/render/events/text.hpp"

#include <cctype>

#include <fmt/format.h>

namespace orrery::diagrams {

std::string counted(std::size_t count, const std::string& what) {
  return fmt::format("{} {}{}", count, what, count == 1 ? "" : "s");
}

std::string joined(const std::vector<std::string>& words, const std::string& separator) {
  std::string out;
  for (const std::string& word : words) out += (out.empty() ? "" : separator) + word;
  return out;
}

bool has_word(const std::string& text, const std::string& word) { return find_word(text, word) != std::string::npos; }

std::size_t find_word(const std::string& text, const std::string& word) {
  const auto is_part = [](char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_'; };
  for (std::size_t at = text.find(word); at != std::string::npos; at = text.find(word, at + 1)) {
    const std::size_t end = at + word.size();
    if ((at == 0 || !is_part(text[at - 1])) && (end == text.size() || !is_part(text[end]))) return at;
  }
  return std::string::npos;
}

std::string decimal(TraceTime value, TraceTime unit, int decimals) {
  std::int64_t scale = 1;
  for (int i = 0; i < decimals && unit / scale >= 10; ++i) scale *= 10;
  const std::int64_t quantum = unit / scale;
  const std::int64_t rounded = (value + quantum / 2) / quantum;
  std::string text = fmt::format("{}", rounded / scale);
  if (rounded % scale != 0) {
    std::string fraction = fmt::format("{}", scale + rounded % scale).substr(1);
    while (fraction.back() == '0') fraction.pop_back();
    text += "." + fraction;
  }
  return text;
}

TimeUnit unit_for(TraceTime time) {
  for (const TimeUnit unit : {TimeUnit{1'000'000'000, "s"}, {1'000'000, "ms"}, {1'000, "µs"}})
    if (time >= unit.ns) return unit;
  return {1, "ns"};
}

std::string time_text(TraceTime time) {
  const TimeUnit unit = unit_for(time);
  return decimal(time, unit.ns, 3) + " " + unit.name;
}

std::string time_range_text(TimeSpan span) {
  const TimeUnit unit = unit_for(span.to);
  int decimals = 1;
  for (TraceTime shown = unit.ns / 10; decimals < 6 && shown > 0 && shown > (span.to - span.from) / 100; shown /= 10) {
    ++decimals;
  }
  return decimal(span.from, unit.ns, decimals) + " to " + decimal(span.to, unit.ns, decimals) + " " + unit.name;
}

}  // namespace orrery::diagrams
