// Each step gets its own row, so that its text fits. The failure rates are joined into a curve that runs downward, as
// time does in the other diagrams.
#include "tools/report/why/decision_figure.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "tools/render/diagrams/output/canvas.hpp"
#include "tools/render/diagrams/output/text_metrics.hpp"
#include "tools/render/diagrams/pages.hpp"

namespace orrery::tools {
namespace {

using diagrams::Align;
using diagrams::Color;
using diagrams::Point;
using diagrams::Theme;

constexpr double top = 60;  // below the title and the caption
constexpr double row_height = 17;
constexpr double letters = 9.5;
constexpr double curve_width = 190;
constexpr double figures_width = 34;
constexpr double dot_size = 6;

}  // namespace

diagrams::Figure decision_figure(const std::string& title, const std::vector<DecisionRow>& rows) {
  const Theme& look = diagrams::theme(diagrams::ThemeName::light);
  const diagrams::PageShape page = diagrams::page_shape({}, true);
  const double left = diagrams::kPageMargin;
  const double right = page.width - diagrams::kPageMargin;
  const double zero = right - figures_width - curve_width;
  const double whole = right - figures_width;
  double numbers = 0;
  for (const DecisionRow& row : rows) numbers = std::max(numbers, diagrams::text_width(row.when, letters));
  const double words = left + numbers + 8;

  diagrams::Figure figure{.background = look.background, .width = page.width};
  diagrams::Canvas& canvas = figure.canvas;
  canvas.text({left, 22}, title, {16, look.ink, true, Align::left});
  const auto write = [&](Point at, const std::string& text, const Color& color, bool bold, Align align) {
    canvas.text(at, text, {letters, color, bold, align});
  };
  write({left, 42}, "Percentage of reruns that fail, with new random choices from each point on", look.muted, false,
        Align::left);
  const double bottom = top + row_height * static_cast<double>(rows.size());
  for (const double share : {0.0, 0.5, 1.0}) {
    const double x = zero + curve_width * share;
    canvas.line({{x, top}, {x, bottom}}, {share == 0 ? look.muted : look.grid, 0.7});
  }
  std::vector<Point> curve;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const DecisionRow& row = rows[i];
    const double y = top + row_height * (static_cast<double>(i) + 0.5);
    const Color& ink = row.decisive ? look.violation : look.ink;
    write({words - 8, y}, row.when, look.muted, false, Align::right);
    write({words, y}, diagrams::fit_text(row.what, zero - words - 12, letters, row.decisive), ink, row.decisive,
          Align::left);
    curve.push_back({zero + curve_width * row.percent / 100, y});
    write({right, y}, fmt::format("{} %", row.percent), ink, row.decisive, Align::right);
  }
  canvas.section("curve");
  if (curve.size() > 1) canvas.line(curve, {look.violation, 1.6});
  for (std::size_t i = 0; i < rows.size(); ++i)
    canvas.shape("circle", curve[i], dot_size,
                 {rows[i].decisive ? look.violation : look.background, look.violation, 1.2}, "", {letters, look.ink},
                 fmt::format("{}: {} %", rows[i].what, rows[i].percent));
  write({zero, bottom + 9}, "0", look.muted, false, Align::center);
  write({whole, bottom + 9}, "all", look.muted, false, Align::center);
  figure.height = bottom + 24;
  figure.dot = canvas.dot("decision", figure.width, figure.height, figure.background);
  figure.alt = title + ".";
  for (const DecisionRow& row : rows)
    figure.alt += fmt::format(" {}{}: {} %.", row.when.empty() ? "" : row.when + ", ", row.what, row.percent);
  return figure;
}

}  // namespace orrery::tools
