// Lanes are filled greedily: an operation goes to the first whose last one has ended.
#include "tools/render/diagrams/operation_lanes.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "tools/render/diagrams/text_metrics.hpp"

namespace orrery::diagrams {
namespace {

constexpr double kBarLabelSize = 8.5;
constexpr double kSignWidth = 9;
constexpr double kBarWidthMin = 1.5;
constexpr double kLabelGap = 4;       // between two labels in a line
constexpr double kCutWordLeast = 45;  // the least width in which part of a word is still informative
constexpr double kPlotAir = 6;        // words may go a little beyond the plot

struct OutcomeLook {
  std::string name;
  std::string sign;
  Color fill, stroke, ink;
  bool dashed = false;
};

OutcomeLook look_of(OperationPhase outcome, const Theme& theme) {
  switch (outcome) {
    case OperationPhase::ok:
      return {"done", "\xE2\x9C\x93", theme.background, theme.fact, theme.fact, false};
    case OperationPhase::fail:
      return {"failed", "\xE2\x9C\x97", theme.header_fill, theme.violation, theme.violation, false};
    case OperationPhase::unknown:
      return {"outcome unknown", "?", theme.background, theme.operation, theme.operation, true};
    case OperationPhase::invoke:
      return {"pending", "\xE2\x80\xA6", theme.background, theme.muted, theme.muted, true};
  }
  return {};
}

void paint_bar(Canvas& canvas, const Rect& bar, const OutcomeLook& look, const std::string& words) {
  canvas.box(bar, {look.fill, look.stroke, 1, false, look.dashed}, words + ": " + look.name);
  if (bar.width() >= kSignWidth + 3)
    canvas.text({bar.right - 2, bar.center().y}, look.sign, {kBarLabelSize, look.ink, true, Align::right});
}

// Whether a claim broke at the client as this operation ended: the one that has no place.
bool is_violating(const Story& story, const Operation& operation) {
  return std::any_of(story.violations.begin(), story.violations.end(), [&](const ViolationMark& mark) {
    return mark.node == operation.node && mark.time == operation.to;
  });
}

// Shortens a label by whole words, since a cut key or value would read as another one. Empty if nothing useful fits.
std::string whole_words_within(const std::string& text, double width, bool bold) {
  if (text_width(text, kBarLabelSize, bold) <= width) return text;
  for (std::size_t end = text.rfind(' '); end != std::string::npos && end > 0; end = text.rfind(' ', end - 1)) {
    const std::string kept = text.substr(0, end);
    if (kept.ends_with("\xE2\x86\x92")) continue;
    if (std::string cut = kept + "\xE2\x80\xA6"; text_width(cut, kBarLabelSize, bold) <= width) return cut;
  }
  return width >= kCutWordLeast ? fit_text(text, width, kBarLabelSize, bold) : std::string();
}

struct BarLabel {
  std::string text;
  Rect bar;
  bool violating = false;
};

// Labels the bars of one lane, which are given from right to left. A label begins where its bar does, in the line in
// which more of it fits. That of a violating operation is placed first, and moves left rather than being shortened.
void paint_bar_labels(Canvas& canvas, const Rect& plot, const Theme& theme, std::vector<BarLabel> labels,
                      bool has_line_below) {
  std::stable_partition(labels.begin(), labels.end(), [](const BarLabel& label) { return label.violating; });
  const double edge = plot.right + kPlotAir;
  std::array<std::vector<std::pair<double, double>>, 2> taken;  // from left to right, above and below the bars
  for (const auto& [whole, bar, violating] : labels) {
    double left = bar.left;
    if (violating)
      left = std::max(plot.left, std::min(left, edge - kLabelGap - text_width(whole, kBarLabelSize, true) - 1));
    std::array<std::string, 2> texts;
    for (std::size_t line = 0; line < (has_line_below ? 2U : 1U); ++line) {
      double until = edge;
      for (const auto& [from, to] : taken.at(line))
        if (to > left) until = std::min(until, from);
      texts.at(line) = whole_words_within(whole, until - left - kLabelGap, violating);
    }
    const bool below = texts[0] != whole && (texts[1] == whole || texts[1].size() > texts[0].size());
    const std::string& text = texts.at(below ? 1 : 0);
    if (text.empty()) continue;
    const double width = text_width(text, kBarLabelSize, violating);
    const double y = below ? bar.bottom + 6 : bar.top - 6;
    taken.at(below ? 1 : 0).emplace_back(left, left + width + kLabelGap);
    canvas.box({left, y - 5, left + width + 1, y + 5}, {theme.background, "", 0});
    canvas.text({left, y}, text, {kBarLabelSize, violating ? theme.violation : theme.ink, violating, Align::left});
  }
}

}  // namespace

std::string operation_words(const Operation& operation) {
  return operation.result.empty() ? operation.label : operation.label + " \xE2\x86\x92 " + operation.result;
}

OperationLanes operation_lanes(const Story& story, std::size_t client, TimeSpan window) {
  OperationLanes out;
  std::vector<TraceTime> busy_until;
  for (std::size_t i = 0; i < story.operations.size(); ++i) {
    const Operation& operation = story.operations[i];
    if (operation.node != client || operation.from > window.to || operation.to < window.from) continue;
    std::size_t lane = 0;
    while (lane < busy_until.size() && busy_until[lane] > operation.from) ++lane;
    if (lane == busy_until.size()) busy_until.push_back(0);
    busy_until[lane] = operation.to;
    out.operations.push_back(i);
    out.lane.push_back(lane);
  }
  out.count = busy_until.size();
  return out;
}

bool needs_labels_below(const Strip& strip, const Story& story, const OperationLanes& lanes) {
  std::vector<double> label_ends(lanes.count);
  for (std::size_t i = 0; i < lanes.operations.size(); ++i) {
    const Operation& operation = story.operations[lanes.operations[i]];
    const double left = strip.x(operation.from);
    if (left < label_ends[lanes.lane[i]]) return true;
    label_ends[lanes.lane[i]] =
        left + text_width(operation_words(operation), kBarLabelSize, is_violating(story, operation)) + kLabelGap;
  }
  return false;
}

void paint_operation_lanes(Canvas& canvas, const Strip& strip, const Theme& theme, const Story& story,
                           const OperationLanes& lanes, std::size_t row, bool labelled) {
  canvas.section("operations");
  std::vector<ShortBars> crowded(lanes.count);
  std::vector<std::vector<BarLabel>> labels(lanes.count);
  const auto has_line_below = [&](std::size_t lane) {
    return labelled && strip.rows[row + lane].height() >= kOperationRow + 2 * kOperationLabel - 1;
  };
  for (std::size_t i = lanes.operations.size(); i-- > 0;) {
    const Operation& operation = story.operations[lanes.operations[i]];
    Rect bar = strip.bar(row + lanes.lane[i], operation.from, operation.to, 1.5);
    bar.left = std::min(bar.left, strip.plot.right - kBarWidthMin);
    bar.right = std::max(bar.right, bar.left + kBarWidthMin);
    OutcomeLook look = look_of(operation.outcome, theme);
    const bool wrong = is_violating(story, operation);
    if (!wrong && !crowded[lanes.lane[i]].shows(bar, static_cast<std::size_t>(operation.outcome))) continue;
    if (wrong) look.fill = theme.violation_fill, look.stroke = look.ink = theme.violation;
    const std::string words = operation_words(operation);
    if (labelled) {
      bar.top += kOperationLabel;
      if (has_line_below(lanes.lane[i])) bar.bottom -= kOperationLabel;
      labels[lanes.lane[i]].push_back({words, bar, wrong});
    }
    paint_bar(canvas, bar, look, words);
  }
  for (std::size_t lane = 0; lane < lanes.count; ++lane)
    paint_bar_labels(canvas, strip.plot, theme, std::move(labels[lane]), has_line_below(lane));
}

std::vector<LegendEntry> operation_entries(const Story& story, const std::vector<std::size_t>& nodes, TimeSpan window) {
  std::array<bool, 4> occurs{};
  for (const Operation& operation : story.operations) {
    const bool shown = std::find(nodes.begin(), nodes.end(), operation.node) != nodes.end();
    if (shown && operation.from <= window.to && operation.to >= window.from)
      occurs.at(static_cast<std::size_t>(operation.outcome)) = true;
  }
  std::vector<LegendEntry> entries;
  for (const OperationPhase outcome :
       {OperationPhase::ok, OperationPhase::fail, OperationPhase::unknown, OperationPhase::invoke}) {
    if (!occurs.at(static_cast<std::size_t>(outcome))) continue;
    entries.push_back({"operation " + look_of(outcome, theme(ThemeName::light)).name,
                       [outcome](Canvas& canvas, const Theme& look, Point at) {
                         paint_bar(canvas, around({at.x + kSampleWidth / 2, at.y}, 18, 11), look_of(outcome, look), "");
                       }});
  }
  return entries;
}

}  // namespace orrery::diagrams
