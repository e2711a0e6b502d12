// SVG documents can be nested, so each page stays as Graphviz wrote it, inside a group that moves or hides it.
#include "tools/render/diagrams/output/combine.hpp"

#include <algorithm>
#include <cstdlib>
#include <string_view>

#include <fmt/format.h>

#include "tools/render/events/text.hpp"

namespace orrery::diagrams {
namespace {

constexpr std::size_t kSecondsPerFrame = 3;
constexpr double kSvgPixelsPerPoint = 96.0 / 72;
constexpr double kOmissionHeight = 30;

struct NestedSvg {
  std::string element;
  double width = 0, height = 0;  // in pixels
};

// The root element of a document, with IDs that no other page has.
NestedSvg nested_svg(const std::string& document, std::size_t page) {
  constexpr std::string_view id = "<g id=\"";
  std::string element;
  std::size_t from = document.find("<svg");
  for (std::size_t at = 0; (at = document.find(id, from)) != std::string::npos; from = at + id.size())
    element += fmt::format("{}{}page{}-", document.substr(from, at - from), id, page + 1);
  element += document.substr(from);
  const auto pixels = [&](std::string_view attribute) {
    return std::strtod(&element.at(element.find(attribute) + attribute.size()), nullptr) * kSvgPixelsPerPoint;
  };
  return {element, pixels(" width=\""), pixels(" height=\"")};
}

std::string svg_document(double width, double height, const std::string& content) {
  return fmt::format(R"(<?xml version="1.0" encoding="UTF-8"?>
<svg xmlns="http://www.w3.org/2000/svg" width="{0:.2f}" height="{1:.2f}" viewBox="0 0 {0:.2f} {1:.2f}">
{2}</svg>
)",
                     width, height, content);
}

// Every frame runs the same animation with its own delay, and is visible for the first part of it.
std::string animation_style(std::size_t frames) {
  return fmt::format(R"(<style>
@keyframes frame {{ 0% {{ visibility: visible }} {:.4f}%, 100% {{ visibility: hidden }} }}
@media (prefers-reduced-motion: no-preference) {{
  .frame {{ visibility: hidden; animation: frame {}s step-end infinite }}
}}
</style>
)",
                     100.0 / static_cast<double>(frames), frames * kSecondsPerFrame);
}

}  // namespace

std::string stacked_dot(const std::vector<Figure>& figures, double height_max) {
  const Color& background = figures.front().background;
  const Color& gray = theme(ThemeName::light).muted;  // legible on every theme's background
  Canvas canvas;
  double width = 0;
  double height = 0;
  std::size_t count = 0;
  for (const Figure& figure : figures) {
    if (count > 0 && height + figure.height + kOmissionHeight > height_max) break;
    canvas.add(figure.canvas, {0, height});
    if (count++ > 0) canvas.line({{0, height}, {figure.width, height}}, {gray, 0.5});
    width = std::max(width, figure.width);
    height += figure.height;
  }
  if (count < figures.size()) {
    canvas.text({kPageMargin, height + kOmissionHeight / 2},
                fmt::format("Showing {} of {} figures. The numbered files have all of them.", count, figures.size()),
                {.color = gray, .bold = true, .align = Align::left});
    height += kOmissionHeight;
  }
  return canvas.dot("figures", width, height, background);
}

std::string stacked_svg(const std::vector<std::string>& pages) {
  std::string content;
  double width = 0;
  double height = 0;
  for (std::size_t i = 0; i < pages.size(); ++i) {
    const NestedSvg page = nested_svg(pages[i], i);
    content += fmt::format("<g transform=\"translate(0 {:.2f})\">\n{}</g>\n", height, page.element);
    width = std::max(width, page.width);
    height += page.height;
  }
  return svg_document(width, height, content);
}

std::string animated_svg(const std::vector<std::string>& frames) {
  std::string content = animation_style(frames.size());
  double width = 0;
  double height = 0;
  for (std::size_t i = 0; i < frames.size(); ++i) {
    const NestedSvg frame = nested_svg(frames[i], i);
    content += fmt::format("<g class=\"frame\" visibility=\"{}\" style=\"animation-delay: {}s\">\n{}</g>\n",
                           i + 1 == frames.size() ? "visible" : "hidden", i * kSecondsPerFrame, frame.element);
    width = std::max(width, frame.width);
    height = std::max(height, frame.height);
  }
  return svg_document(width, height, content);
}

}  // namespace orrery::diagrams
