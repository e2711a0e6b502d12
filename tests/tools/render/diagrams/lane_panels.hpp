// Makes lane panels by hand, and draws them in the area of a slide.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "tools/render/diagrams/layout/panel_area.hpp"

namespace orrery::diagrams::hand_made {

inline constexpr TraceTime ms = 1'000'000;

struct Form {
  Direction direction;
  bool is_in_rows;
};

inline constexpr std::array<Form, 4> forms{
    {{Direction::down, true}, {Direction::right, true}, {Direction::down, false}, {Direction::right, false}}};

/// One second of the required lanes "node0", "node1" and so on.
[[nodiscard]] inline LanePanel panel_of(Form form, Index lanes) {
  LanePanel panel{.direction = form.direction, .window = {0, 1'000 * ms}};
  if (form.is_in_rows) panel.axis.reset();
  for (Index node = 0; node < lanes; ++node)
    panel.add_lane({.text = "node" + std::to_string(node), .detail = required, .node = node});
  return panel;
}

struct Drawing {
  static constexpr double width = 504, height = 235;

  explicit Drawing(const LanePanel& panel, const ViewOptions& options = {.size = PageSize::slide})
      : pages(draw_panel(panel, {width, height, 0, theme(options.theme), options})) {}

  /// How many lines of text contain `part`.
  [[nodiscard]] std::size_t count(const std::string& part) const {
    std::size_t lines = 0;
    for (const DrawnPanel& page : pages)
      for (const DrawnText& text : page.canvas.texts()) lines += text.text.find(part) != std::string::npos ? 1U : 0U;
    return lines;
  }

  /// How often `word` is written, plus the labels that a page only counts among its omissions.
  [[nodiscard]] std::size_t accounted_for(const std::string& word) const {
    std::size_t labels = 0;
    for (const DrawnPanel& page : pages)
      for (const DrawnText& each : page.canvas.texts()) {
        const std::string& text = each.text;
        for (std::size_t at = text.find(word); at != std::string::npos; at = text.find(word, at + 1)) ++labels;
        if (const std::size_t rest = text.find("; and "); rest != std::string::npos)
          labels += std::stoul(text.substr(rest + std::string("; and ").size()));
      }
    return labels;
  }

  /// Of this line on the first page; empty if there is none.
  [[nodiscard]] Rect rect_of(const std::string& line) const {
    for (const DrawnText& text : pages.front().canvas.texts())
      if (text.text == line) return text.rect;
    return {};
  }

  /// Names the pages that exceed the area, and the texts that overlap or are covered.
  [[nodiscard]] std::string defects() const {
    std::string found;
    for (const DrawnPanel& page : pages) {
      if (page.width > width + 0.1 || page.height > height + 0.1) found += "a page is too large; ";
      const std::vector<DrawnText> texts = page.canvas.texts();
      for (std::size_t i = 0; i < texts.size(); ++i) {
        const Rect letters = around(texts[i].rect.center(), texts[i].rect.width(), texts[i].size * 0.7);
        if (texts[i].covered) found += texts[i].text + " is covered; ";
        for (std::size_t k = 0; k < i; ++k)
          if (overlap(letters, texts[k].rect)) found += texts[i].text + " overlaps " + texts[k].text + "; ";
      }
    }
    return found;
  }

  std::vector<DrawnPanel> pages;
};

}  // namespace orrery::diagrams::hand_made
