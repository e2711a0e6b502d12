// A drawing is fitted by trial: it is drawn, measured and, if too large, redrawn with less. All views use the same
// order: rotate the page, lower the rows, drop a slide's legend, compress time slightly, and omit the least important
// nodes.
#include "tools/render/diagrams/page.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/build_steps.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/intervals.hpp"
#include "tools/render/diagrams/text_metrics.hpp"

namespace orrery::diagrams {
namespace {

constexpr double kFootLine = 11.5;
constexpr double kFootMargin = 8;
constexpr double kSlideZoom = 1000 / kSlideWidth;  // keeps the output size of a slide unchanged
constexpr std::size_t kSlideMessages = 24;
constexpr std::size_t kNodesLeast = 2;
constexpr std::size_t kNamesMost = 12;  // omitted nodes are named up to this many, and otherwise counted
constexpr double kPressStep = 0.25;
constexpr double kPressMost = 0.3;  // the fraction of its height that a diagram may lose before a node is omitted

std::vector<std::string> foot_lines(const Figure& figure, const ViewOptions& options, const std::string& left_out) {
  const double width = figure.width - 2 * kPageMargin;
  std::vector<std::string> lines = wrap_text(left_out, width, kTextLeast);
  if (!options.footer) return lines;
  if (options.size == PageSize::slide) {  // only identify the run; the speaker knows the rest
    if (!figure.canvas.foot().empty()) lines.push_back(fit_text(figure.canvas.foot().front(), width, kTextLeast));
    return lines;
  }
  for (const std::string& words : figure.canvas.foot())
    for (std::string& line : wrap_text(words, width, kTextLeast)) lines.push_back(std::move(line));
  return lines;
}

double foot_height(std::size_t lines) {
  return lines == 0 ? 0 : kFootLine * static_cast<double>(lines) + kFootMargin / 2;
}

double whole_height(const Figure& figure, const ViewOptions& options, const std::string& left_out) {
  return figure.height + foot_height(foot_lines(figure, options, left_out).size());
}

bool has_room(const Figure& figure, const ViewOptions& options, const std::string& left_out) {
  const double height = whole_height(figure, options, left_out);
  if (options.size == PageSize::slide)
    return figure.width <= kSlideWidth + 0.5 && height <= slide_page(options).height + 0.5;
  return print_scale(figure.width, height) >= kPrintLeast - 1e-6;
}

// The maximum height of a diagram of this width.
double height_most(double width, const ViewOptions& options) {
  if (options.size == PageSize::slide) return slide_page(options).height;
  const PageShape sheet = page_shape(PageSize::a4);
  return (width * kPrintLeast <= sheet.width ? sheet.height : sheet.width) / kPrintLeast;
}

// The importance of each node, by name.
std::map<std::string, std::size_t> weights_of(const Recording& recording, const ViewOptions& options) {
  const Story& story = recording.story;
  const TraceTime from = options.from.value_or(0);
  const TraceTime to = options.to.value_or(story.end);
  std::vector<std::size_t> weights(story.nodes.size());
  const auto add = [&](std::size_t node, TraceTime begin, TraceTime end, std::size_t weight) {
    if (end >= from && begin <= to) weights[node] += weight;
  };
  for (const ViolationMark& mark : story.violations)
    if (mark.node) add(*mark.node, mark.time, mark.time, 10'000);
  for (const StatusSpan& span : story.statuses) add(span.node, span.from, span.to, 1'000);
  for (const FaultSpan& span : story.fault_spans) {
    for (const std::size_t node : span.nodes) add(node, span.from, span.to, 500);
    for (std::size_t node = 0; span.nodes.empty() && node < weights.size(); ++node)  // the ends of a link
      if (has_word(span.text, story.nodes[node].name)) add(node, span.from, span.to, 300);
  }
  // Nodes that report beliefs or actual state: the fewer nodes report a kind of interval, the more each one matters.
  std::map<std::size_t, std::set<std::size_t>> reporters;  // by kind
  for (const Interval& interval : intervals_of(recording.trace))
    if (interval.to >= from && interval.from <= to && !recording.trace.header.intervals[interval.kind].wants)
      reporters[interval.kind].insert(interval.by);
  for (const auto& [kind, nodes] : reporters)
    for (const std::size_t node : nodes) add(node, from, to, std::max<std::size_t>(1'000, 5'000 / nodes.size()));
  for (const FaceMark& mark : story.faces)
    if (mark.time > 0 && mark.role_changed) add(mark.node, mark.time, mark.time, 4);
  for (const FactMark& mark : story.facts) add(mark.node, mark.time, mark.time, 2);
  for (const Flight& flight : story.flights)
    for (const std::size_t node : {flight.from, flight.to}) add(node, flight.sent, flight.sent, 1);
  std::map<std::string, std::size_t> by_name;
  for (std::size_t node = 0; node < weights.size(); ++node) by_name[story.nodes[node].name] = weights[node];
  return by_name;
}

// The nodes from least to most important; among equals, the last comes first.
std::vector<std::string> by_weight(const std::vector<const Recording*>& recordings, const ViewOptions& options) {
  std::map<std::string, std::size_t> weights;
  for (const Recording* recording : recordings)
    for (const auto& [name, weight] : weights_of(*recording, options)) weights[name] += weight;
  std::vector<std::string> names;
  for (const TraceNode& node : recordings.front()->story.nodes)
    if (options.nodes.empty() ||
        std::find(options.nodes.begin(), options.nodes.end(), node.name) != options.nodes.end())
      names.push_back(node.name);
  std::reverse(names.begin(), names.end());
  std::stable_sort(names.begin(), names.end(),
                   [&](const std::string& a, const std::string& b) { return weights.at(a) < weights.at(b); });
  return names;
}

void cut_off_title(Figure& figure) {
  figure.canvas.drop("title");
  Canvas moved;
  moved.add(figure.canvas, {0, -kAboveCaption});
  figure.canvas = std::move(moved);
  figure.height -= kAboveCaption;
}

bool may_continue(const std::vector<Figure>& figures, const ViewOptions& options) {
  return options.pages > 1 && figures.size() == 1 && figures.front().time_right;
}

// Fits one diagram to one kind of page.
class Fitting {
 public:
  Fitting(const DrawPages& draw, const std::vector<const Recording*>& recordings, const ViewOptions& options,
          bool has_nodes)
      : draw_(draw), recordings_(recordings), options_(options), has_nodes_(has_nodes) {
    if (is_slide() && !options_.max_messages) options_.max_messages = kSlideMessages;
  }

  [[nodiscard]] const std::vector<std::string>& omitted_nodes() const { return options_.without; }

  std::vector<Figure> fit() {
    draw();
    if (options_.size == PageSize::column || options_.page || fits()) return finished();
    if (!is_slide() && recordings_.size() == 1) turn_page();
    if (!fits() && is_slide() && figures_.front().time_right) tighten(0.5);
    if (!fits()) tighten(1);
    if (!fits() && is_slide()) leave_out_legends();
    if (!fits()) press();
    if (!fits() && has_nodes_) leave_out_nodes();
    return finished();
  }

 private:
  [[nodiscard]] bool is_slide() const { return options_.size == PageSize::slide; }

  void draw() {
    figures_ = draw_(options_);
    if (!legends_)
      for (Figure& figure : figures_)
        if (const auto bottom = figure.canvas.cut_from("legend")) figure.height = *bottom + kFootMargin;
  }
  [[nodiscard]] bool fits() const {
    return std::all_of(figures_.begin(), figures_.end(),
                       [&](const Figure& figure) { return has_room(figure, options_, left_out()); });
  }

  // Switches between portrait and landscape, and back if that does not help.
  void turn_page() {
    const auto scale = [&] {
      double least = 1;
      for (const Figure& figure : figures_) least = std::min(least, print_scale(figure.width, figure.height));
      return least;
    };
    const double before = scale();
    std::vector<Figure> upright = figures_;
    const PageShape sheet = page_shape(PageSize::a4);
    const bool lies = wide_page(options_).width == figures_.front().width;
    options_.page = lies ? sheet : PageShape{sheet.height, sheet.width};
    draw();
    if (scale() > before) return;
    figures_ = std::move(upright);
    options_.page.reset();
  }

  void tighten(double tight) {
    // Uses the page's own width, not the width that the lanes needed, since that is what must shrink.
    PageShape page = figures_.front().time_right ? wide_page(options_) : tall_page(options_);
    page.tight = tight;
    options_.page = page;
    draw();
  }

  void leave_out_legends() {
    legends_ = false;
    draw();
  }

  // Makes rows as low as possible. If time runs downward, a diagram that is slightly too tall is drawn as if its page
  // were that much shorter.
  void press() {
    if (figures_.front().time_right && options_.page) {
      PageShape& page = *options_.page;
      while (page.tight < 2 && !fits()) {
        page.tight = is_slide() ? page.tight + kPressStep : 2;
        draw();
      }
      return;
    }
    double over = 0;
    for (const Figure& figure : figures_)
      over = std::max(over, whole_height(figure, options_, left_out()) - height_most(figure.width, options_));
    if (figures_.front().time_right || over <= 0 || over > kPressMost * figures_.front().height) return;
    options_.lower = over + 1;
    draw();
    options_.lower = 0;
  }

  // Omits as few nodes as possible, and keeps the start of the window.
  void leave_out_nodes() {
    if (const auto& window = figures_.front().window; window && options_.pages == 1) options_.from = window->first;
    ViewOptions shown = options_;
    if (const auto& window = figures_.back().window) shown.to = window->second;
    const std::vector<std::string> names = by_weight(recordings_, shown);
    std::size_t few = 0;
    std::size_t many = names.size() - std::min(names.size(), kNodesLeast);
    while (few < many) {
      const std::size_t middle = (few + many) / 2;
      draw_without(names, middle);
      if (fits())
        many = middle;
      else
        few = middle + 1;
    }
    draw_without(names, many);
  }
  void draw_without(const std::vector<std::string>& names, std::size_t count) {
    options_.without.assign(names.begin(), names.begin() + static_cast<std::ptrdiff_t>(count));
    draw();
    if (!fits()) press();
  }

  [[nodiscard]] std::string left_out() const {
    if (options_.without.empty()) return {};
    return (may_continue(figures_, options_) ? "on the next pages: " : "omitted for lack of space: ") +
           (options_.without.size() > kNamesMost ? counted_nodes() : named_nodes());
  }
  // In the order in which they would be drawn.
  [[nodiscard]] std::string named_nodes() const {
    std::vector<std::string> names;
    for (const TraceNode& node : recordings_.front()->story.nodes)
      if (gives_way(node, options_)) names.push_back(node.name);
    return joined(names);
  }
  [[nodiscard]] std::string counted_nodes() const {
    const Story& story = recordings_.front()->story;
    std::size_t clients = 0;
    for (std::size_t node = 0; node < story.nodes.size(); ++node)
      if (story.is_client(node) && gives_way(story.nodes[node], options_)) ++clients;
    const std::size_t nodes = options_.without.size() - clients;
    if (clients == 0) return counted(nodes, "node");
    return nodes == 0 ? counted(clients, "client") : counted(nodes, "node") + " and " + counted(clients, "client");
  }

  std::vector<Figure> finished() {
    if (options_.build > 1 && figures_.size() == 1 && figures_.front().time_right)
      figures_ = built_up(figures_.front(), recordings_.front()->story, options_.build);
    for (Figure& figure : figures_) finish_page(figure, options_, left_out());
    return std::move(figures_);
  }

  const DrawPages& draw_;
  const std::vector<const Recording*>& recordings_;
  ViewOptions options_;
  bool has_nodes_;
  std::vector<Figure> figures_;
  bool legends_ = true;
};

std::size_t labels_left_out(const std::vector<Figure>& figures) {
  std::size_t sum = 0;
  for (const Figure& figure : figures) sum += figure.left_out;
  return sum;
}

// The nodes that do not fit get further pages, with the same time window.
std::vector<Figure> pages_by_nodes(const DrawPages& draw, const std::vector<const Recording*>& of, ViewOptions options,
                                   bool has_nodes) {
  std::vector<Figure> pages;
  do {
    Fitting fitting(draw, of, options, has_nodes);
    std::vector<Figure> own = fitting.fit();
    if (!may_continue(own, options)) {
      std::ranges::move(own, std::back_inserter(pages));
      break;
    }
    --options.pages;
    const TimeToTheRight axis = own.front().time_right.value();
    options.from = axis.from;
    options.to = axis.to;
    options.nodes = fitting.omitted_nodes();
    pages.push_back(std::move(own.front()));
  } while (!options.nodes.empty());
  return pages;
}

}  // namespace

double print_scale(double width, double height) {
  const PageShape sheet = page_shape(PageSize::a4);
  const double upright = std::min(sheet.width / width, sheet.height / height);
  const double lying = std::min(sheet.height / width, sheet.width / height);
  return std::min(1.0, std::max(upright, lying));
}

void finish_page(Figure& figure, const ViewOptions& options, const std::string& left_out) {
  const std::vector<std::string> lines = foot_lines(figure, options, left_out);
  const bool slide = options.size == PageSize::slide;
  if (lines.empty() && !slide && print_scale(figure.width, figure.height) >= 1) return;
  PageShape page = page_shape(options.size);
  if (slide && options.above > 0) {
    cut_off_title(figure);
    page.height -= options.above;
  }
  const double height = figure.height + foot_height(lines.size());
  double zoom = 1;
  if (slide) {
    // If even the minimal drawing does not fit, scale it down.
    const double scale = std::min({1.0, page.width / figure.width, page.height / height});
    zoom = kSlideZoom * scale;
    figure.width = page.width / scale;
    figure.height = page.height / scale;
  } else {
    figure.height = height;
    if (options.size == PageSize::a4 && can_be_read(figure, options)) zoom = print_scale(figure.width, height);
  }
  const Theme& look = theme(options.theme);
  figure.canvas.section("foot");
  double y = figure.height - foot_height(lines.size());
  for (const std::string& line : lines) {
    figure.canvas.text({kPageMargin, y}, line, {kTextLeast, look.muted, false, Align::left});
    y += kFootLine;
  }
  figure.dot = figure.canvas.dot(figure.graph, figure.width, figure.height, figure.background, zoom);
}

bool can_be_read(const Figure& page, const ViewOptions& options) {
  if (options.size == PageSize::slide) return page.width <= kSlideWidth + 0.5;
  return print_scale(page.width, page.height) >= kPrintLeast - 1e-6;
}

std::vector<Figure> fit_on_page(const DrawPages& draw, const std::vector<const Recording*>& of,
                                const ViewOptions& options, bool has_nodes) {
  std::vector<Figure> best = pages_by_nodes(draw, of, options, has_nodes);
  const std::optional<TimeToTheRight> whole = best.front().time_right;
  if (!whole) return best;
  const std::size_t slices_most = options.pages / best.size();
  for (TraceTime slices = 2; std::cmp_less_equal(slices, slices_most) && labels_left_out(best) > 0; slices *= 2) {
    std::vector<Figure> pages;
    for (TraceTime slice = 0; slice < slices; ++slice) {
      ViewOptions own = options;
      own.from = whole->from + (whole->to - whole->from) * slice / slices;
      own.to = whole->from + (whole->to - whole->from) * (slice + 1) / slices;
      for (Figure& page : pages_by_nodes(draw, of, own, has_nodes)) pages.push_back(std::move(page));
    }
    if (labels_left_out(pages) < labels_left_out(best)) best = std::move(pages);
  }
  return best;
}

std::vector<Figure> draw_on_page(Draw draw, const Recording& recording, const ViewOptions& options, bool has_nodes) {
  return fit_on_page([&](const ViewOptions& own) { return draw(recording, own); }, {&recording}, options, has_nodes);
}

}  // namespace orrery::diagrams
