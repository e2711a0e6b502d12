// Finds layout defects in a page: text that overlaps, is clipped, is too small, is taller than its bar, or is crossed
// by an arrow.
#pragma once

#include <cmath>
#include <cstddef>
#include <cstdlib>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "tools/render/diagrams/draw.hpp"
#include "tools/render/diagrams/pages.hpp"

namespace orrery::diagrams::tests {

// Letters do not fill the rectangle of a text.
[[nodiscard]] inline Rect letters_of(const DrawnText& text) {
  const double height = text.rect.height() * 0.2;
  return {text.rect.left + 0.5, text.rect.top + height, text.rect.right - 0.5, text.rect.bottom - height};
}

// Points per page unit at the final size: on A4, or on a slide of 1280 pixels.
[[nodiscard]] inline double size_of(const Figure& figure, PageSize size, double points) {
  return size == PageSize::slide ? points * 1280 / figure.width : points * print_scale(figure.width, figure.height);
}

// An opaque box or the disk of a number, or the shaft of a straight arrow from the first corner to the second, as
// Graphviz is told of it.
struct DrawnPart {
  bool is_arrow = false;
  Rect rect;
};

// In the order in which they are drawn.
[[nodiscard]] inline std::vector<DrawnPart> parts_of(const std::string& dot) {
  std::vector<DrawnPart> parts;
  std::istringstream lines(dot);
  for (std::string line; std::getline(lines, line);) {
    const auto numbers_after = [&](const std::string& key) {
      std::vector<double> numbers;
      char* end = nullptr;
      for (const char* at = line.c_str() + line.find(key) + key.size();; at = end + 1) {
        numbers.push_back(std::strtod(at, &end));
        if (*end != ',' && *end != ' ') return numbers;
      }
    };
    const auto says = [&](const char* words) { return line.find(words) != std::string::npos; };
    if (says("[pos=\"e,")) {
      const std::vector<double> p = numbers_after("[pos=\"e,");
      const bool is_straight =
          p.size() == 10 && std::abs(3 * p[4] - 2 * p[2] - p[8]) + std::abs(3 * p[5] - 2 * p[3] - p[9]) < 0.5;
      if (is_straight) parts.push_back({true, {p[2], -p[3], p[8], -p[9]}});
    } else if (says("fillcolor=\"") && (!says("shape=") || says("class=\"number")) &&
               line[line.find("fillcolor=\"") + 18] == '"') {
      const std::vector<double> p = numbers_after("[pos=\"");
      parts.push_back({false, around({p[0], -p[1]}, numbers_after(" width=").front() * 72,
                                     numbers_after(" height=").front() * 72)});
    }
  }
  return parts;
}

// Describes how a text collides with bars and arrows. Empty if it does not.
[[nodiscard]] inline std::string fault_among(const DrawnText& text, const std::vector<DrawnPart>& parts) {
  const Rect letters = letters_of(text);
  const Rect middle{letters.left, letters.center().y, letters.right, letters.center().y};
  for (auto part = parts.rbegin(); part != parts.rend(); ++part) {
    const Rect& rect = part->rect;
    if (part->is_arrow && part_within({rect.left, rect.top}, {rect.right, rect.bottom}, letters))
      return fmt::format("an arrow goes through \"{}\"", text.text);
    if (part->is_arrow || !contains(rect, middle)) continue;
    return rect.height() < text.size ? fmt::format("\"{}\" is higher than its bar", text.text) : "";
  }
  return "";
}

// Returns one sentence per layout defect, or nothing if there is none.
[[nodiscard]] inline std::vector<std::string> faults_of_page(const Figure& figure, PageSize size) {
  std::vector<std::string> faults;
  const Rect page{-0.5, -0.5, figure.width + 0.5, figure.height + 0.5};
  const std::vector<DrawnText> texts = figure.canvas.texts();
  const std::vector<DrawnPart> parts = parts_of(figure.dot);
  const double least = size == PageSize::slide ? 20 : 8;
  for (std::size_t i = 0; i < texts.size(); ++i) {
    const DrawnText& text = texts[i];
    if (!contains(page, letters_of(text))) faults.push_back(fmt::format("\"{}\" goes beyond the page", text.text));
    if (std::string fault = fault_among(text, parts); !fault.empty()) faults.push_back(std::move(fault));
    if (text.covered) faults.push_back(fmt::format("\"{}\" is partly hidden", text.text));
    if (size != PageSize::column && size_of(figure, size, text.size) < least - 0.05)
      faults.push_back(fmt::format("\"{}\" has {:.1f} of {}", text.text, size_of(figure, size, text.size), least));
    for (std::size_t k = 0; k < i; ++k)
      if (overlap(letters_of(text), letters_of(texts[k])))
        faults.push_back(fmt::format("\"{}\" lies over \"{}\"", text.text, texts[k].text));
  }
  return faults;
}

}  // namespace orrery::diagrams::tests
