// A request counts when it is sent. Lost ones are stacked on those that arrived.
#include "tools/render/diagrams/views/request_load.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace orrery::diagrams {
namespace {

/// A round time of which the window has at most 60.
TraceTime load_bin_length(TimeSpan window) {
  constexpr TraceTime bins_max = 60;
  for (TraceTime power = 1;; power *= 10)
    for (const TraceTime step : {1, 2, 5})
      if (step * power >= (window.to - window.from) / bins_max) return step * power;
}

}  // namespace

RequestLoad::RequestLoad(const Story& story, const Theme& theme, const std::string& type, TimeSpan window)
    : story_(story), theme_(theme), bin_length_(load_bin_length(window)) {
  const auto bin_of = [&](TraceTime time) { return static_cast<std::size_t>((time - window.from) / bin_length_); };
  for (const Flight& flight : story.flights) {
    if (story.types[flight.type].type != type || flight.sent < window.from || flight.sent > window.to) continue;
    Bin& bin = bins_.try_emplace(flight.to, bin_of(window.to) + 1).first->second[bin_of(flight.sent)];
    ++(flight.fate == Fate::lost ? bin.lost : bin.arrived);
  }
}

double RequestLoad::capacity(std::size_t node) const {
  return static_cast<double>(story_.nodes[node].capacity) * static_cast<double>(bin_length_) / 1e9;
}

void RequestLoad::include(std::size_t node) {
  constexpr double headroom = 1.08;
  const double limit = capacity(node);
  has_capacity_ = has_capacity_ || limit > 0;
  for (const Bin& bin : bins_.at(node)) {
    top_ = std::max({top_, bin.arrived + bin.lost, limit * headroom});
    has_overload_ = has_overload_ || (limit > 0 && bin.arrived > limit);
    has_losses_ = has_losses_ || bin.lost > 0;
  }
}

void RequestLoad::paint(Canvas& canvas, const Strip& strip, std::size_t row, std::size_t node) const {
  constexpr double gap = 0.4;
  const std::string& name = story_.nodes[node].name;
  canvas.section("requests to " + name);
  const Rect& rect = strip.rows[row];
  const double limit = capacity(node);
  const auto y = [&](double requests) { return rect.bottom - (rect.height() - 2) * requests / top_; };
  TraceTime time = strip.window.from;
  for (const auto& [arrived, lost] : bins_.at(node)) {
    const double left = strip.x(time) + gap;
    time += bin_length_;
    const double right = strip.x(std::min(time, strip.window.to)) - gap;
    if (right <= left) continue;
    const Color& fill = limit > 0 && arrived > limit ? theme_.violation : theme_.operation;
    const std::string tooltip =
        fmt::format("{}: {} requests in {}, {} lost", name, arrived + lost, time_text(bin_length_), lost);
    if (arrived > 0) canvas.box({left, y(arrived), right, rect.bottom}, {fill, "", 0}, tooltip);
    if (lost > 0)
      canvas.box({left, y(arrived + lost), right, y(arrived)}, {theme_.background, theme_.violation, 0.8}, tooltip);
  }
  canvas.line({{rect.left, rect.bottom}, {rect.right, rect.bottom}}, {theme_.muted, 0.7});
  if (limit > 0) canvas.line({{rect.left, y(limit)}, {rect.right, y(limit)}}, {theme_.muted, 0.8, "dashed"});
}

void RequestLoad::explain(std::vector<LegendEntry>& entries) const {
  const auto paint_sample = [](Canvas& canvas, const Theme& look, Point at) {
    for (int i = 0; i < 3; ++i)
      canvas.box({at.x + 2 + i * 6, at.y - 4 + i % 2 * 2, at.x + 7 + i * 6, at.y + 5}, {look.operation, "", 0});
  };
  if (top_ > 0) entries.push_back({"requests per " + time_text(bin_length_), paint_sample});
  if (has_overload_) entries.push_back(box_entry("above the node's capacity", {theme_.violation, "", 0}));
  if (has_losses_) entries.push_back(box_entry("requests lost", {theme_.background, theme_.violation, 0.8}));
  if (has_capacity_) entries.push_back(line_entry("node capacity", {theme_.muted, 0.8, "dashed"}));
}

}  // namespace orrery::diagrams
