// Title and captions are words of fixed sizes at the left edge of the page.
#include "tools/render/diagrams/heading.hpp"

#include <algorithm>
#include <cctype>
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/text_metrics.hpp"

namespace orrery::diagrams {
namespace {

constexpr double kTitleSize = 16;
constexpr double kTitleSizeLeast = 12;
constexpr double kTitleY = 22;
constexpr double kCaptionSize = 9.5;
constexpr double kCaptionLine = 13;
constexpr double kCaptionY = 42;

// "5 nodes, 2 clients".
std::string nodes_text(const TraceHeader& header) {
  const auto clients = static_cast<std::size_t>(std::count_if(
      header.nodes.begin(), header.nodes.end(), [](const TraceNode& node) { return node.kind == "client"; }));
  const std::string nodes = counted(header.nodes.size() - clients, "node");
  return clients == 0 ? nodes : nodes + ", " + counted(clients, "client");
}

// What tells one variant from the other is not cut off.
std::string fit_title(const std::string& title, double width, double size) {
  const std::size_t at = title.rfind(kSeparator);
  if (at == std::string::npos || text_width(title, size, true) <= width) return fit_text(title, width, size, true);
  const std::string variant = title.substr(at);
  return fit_text(title.substr(0, at), width - text_width(variant, size, true), size, true) + variant;
}

}  // namespace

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

std::string title_of(const TraceHeader& header) {
  if (header.variant.empty()) return header.real ? header.scenario + kSeparator + "real run" : header.scenario;
  std::string variant = header.variant + (header.real ? ", real run" : "");
  std::replace(variant.begin(), variant.end(), '-', ' ');
  return header.scenario + kSeparator + variant;
}

std::string run_caption(const TraceHeader& header) {
  std::string text = header.file.empty() ? std::string("run") : header.file;
  if (!header.variant.empty()) text += "#" + header.variant;
  text += fmt::format("{}seed {}", kSeparator, header.seed);
  if (!header.mutants.empty()) text += kSeparator + "mutants: " + joined(header.mutants);
  std::vector<std::string> set = header.overrides;
  std::erase_if(set, [](const std::string& word) { return word.starts_with("seed="); });  // it is said already
  if (!set.empty()) text += kSeparator + "set: " + joined(set);
  return text;
}

std::string held_text(const ClaimJudged& judged) {
  std::string about = judged.about.substr(0, std::min(judged.about.find(". "), judged.about.find(" (")));
  while (about.ends_with('.')) about.pop_back();
  return fmt::format("\xE2\x9C\x93 {}: {} (checked {})", judged.claim, about,
                     judged.checks == 1 ? "once" : counted(judged.checks, "time"));
}

double Heading::height() const { return kCaptionY - 2 + kCaptionLine * static_cast<double>(lines.size()); }

Heading make_heading(const TraceHeader& header, const std::string& scale, const std::vector<std::string>& sentences,
                     double page_width) {
  constexpr std::string_view simulated = "simulated";
  const std::string time =
      header.real && scale.starts_with(simulated) ? "real" + scale.substr(simulated.size()) : scale;
  Heading heading{title_of(header), {}, run_caption(header) + kSeparator + nodes_text(header) + kSeparator + time};
  const auto add = [&](const std::string& text) {
    for (std::string& line : wrap_text(text, page_width - 2 * kPageMargin, kCaptionSize))
      heading.lines.push_back(std::move(line));
  };
  add(joined(sentences, kSeparator));
  return heading;
}

void paint_heading(Canvas& canvas, const Heading& heading, const Theme& theme, double page_width) {
  canvas.section("title");
  if (!heading.foot.empty()) canvas.say_at_foot(heading.foot);
  const double width = page_width - 2 * kPageMargin;
  double size = kTitleSize;
  while (size > kTitleSizeLeast && text_width(heading.title, size, true) > width) --size;
  canvas.text({kPageMargin, kTitleY}, fit_title(heading.title, width, size), {size, theme.ink, true, Align::left});
  canvas.section("what is drawn");
  double y = kCaptionY;
  for (const std::string& line : heading.lines) {
    canvas.text({kPageMargin, y}, line, {kCaptionSize, theme.muted, false, Align::left});
    y += kCaptionLine;
  }
}

}  // namespace orrery::diagrams
