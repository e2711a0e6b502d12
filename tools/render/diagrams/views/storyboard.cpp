// A storyboard: the cluster at each key event of a run, one page each. A page has a sentence at the top, the nodes and
// their messages on the left, their data on the right, and at the bottom the time and whatever is not drawn.
#include <algorithm>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "tools/render/diagrams/asked.hpp"
#include "tools/render/diagrams/combine.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/page.hpp"
#include "tools/render/diagrams/storyboard/messages.hpp"
#include "tools/render/diagrams/storyboard/panel.hpp"
#include "tools/render/diagrams/text_metrics.hpp"
#include "tools/render/diagrams/views/views.hpp"

namespace orrery::diagrams {
namespace storyboard {
namespace {

constexpr double kSentenceSize = 12.5, kLongSentenceSize = 9.5;
constexpr double kLineSpacing = 1.2;
constexpr std::size_t kSentenceLinesMax = 4;
constexpr double kStageTop = kAboveCaption + 32;
constexpr double kPaperFrameHeight = 350;
constexpr double kSlideFooterHeight = 16;
constexpr double kPanelShare = 0.33;  // of the width between the margins
constexpr double kPanelGap = 12;
constexpr double kRowDistanceRoomy = 95;
constexpr std::size_t kStageNodesMax = 12, kStageNodesMin = 4;
constexpr std::size_t kStageNodesRoomy = 6;  // beyond these, idle auxiliary nodes are omitted
constexpr std::size_t kNamedFaultsMax = 2;
constexpr std::size_t kCaptionsMax = 4, kCaptionsMin = 3;  // of one node

// The last caption that a node keeps counts those that it loses.
std::vector<Snapshot> with_captions_limited(std::vector<Snapshot> frames, std::size_t limit) {
  for (Snapshot& frame : frames)
    for (std::vector<std::string>& captions : frame.captions) {
      if (captions.size() <= limit) continue;
      captions[limit - 1] = fmt::format("and {} more", captions.size() - limit + 1);
      captions.resize(limit);
    }
  return frames;
}

class StoryboardPages {
 public:
  StoryboardPages(const Recording& recording, const ViewOptions& options)
      : story_(recording.story),
        header_(recording.trace.header),
        options_(options),
        theme_(theme(options.theme)),
        board_(storyboard_of(recording, options)),
        panel_(panel_for(header_, board_.frames)),
        page_{page_shape(options.size).width, kPaperFrameHeight} {
    if (options.size == PageSize::slide)
      page_.height = slide_page(options).height - (options.footer ? kSlideFooterHeight : 0);
    stage_width_ = page_.width - 2 * kPageMargin;
    if (panel_ != Panel::none) stage_width_ -= stage_width_ * kPanelShare + kPanelGap;
    for (const Snapshot& frame : board_.frames)
      for (const auto& [node, left] : frame.timers) timer_max_ = std::max(timer_max_, left);
  }

  // On a slide, omits nodes until the captions of the others fit. If that is not enough, also omits captions.
  std::vector<Figure> draw() {
    const std::vector<Snapshot> whole = std::move(board_.frames);
    for (std::size_t captions = kCaptionsMax;; --captions) {
      board_.frames = with_captions_limited(whole, captions);
      std::vector<Figure> figures = draw_nodes_that_fit();
      if (captions == kCaptionsMin || all_fit(figures)) return figures;
    }
  }

 private:
  [[nodiscard]] bool all_fit(const std::vector<Figure>& figures) const {
    return options_.size != PageSize::slide ||
           std::ranges::all_of(figures, [&](const Figure& figure) { return figure.height <= page_.height + 0.5; });
  }

  std::vector<Figure> draw_nodes_that_fit() {
    for (std::size_t count = std::min(kStageNodesMax, 2 * columns_max());; count = nodes_.size() - 1) {
      choose_nodes(count);
      std::vector<Figure> figures;
      figures.reserve(board_.frames.size());
      for (std::size_t i = 0; i < board_.frames.size(); ++i) figures.push_back(draw_frame(i));
      if (nodes_.size() <= kStageNodesMin || all_fit(figures)) return figures;
    }
  }

  [[nodiscard]] std::size_t columns_max() const { return static_cast<std::size_t>(stage_width_ / kColumnWidthMin); }

  // How much each node matters to the frames. The members of a group share its weight, so a minority comes first.
  [[nodiscard]] std::vector<double> node_weights() const {
    std::vector<double> weights(story_.nodes.size());
    const auto share = [&](Topic topic, const std::vector<std::size_t>& nodes) {
      for (const std::size_t node : nodes)
        weights[node] += static_cast<double>(topic) / static_cast<double>(nodes.size());
    };
    for (const Snapshot& frame : board_.frames) {
      for (const Clause& clause : frame.event.clauses) share(frame.event.topic, clause.nodes);
      for (const FaultPhase* fault : frame.cluster.faults())
        for (const auto& group : fault->groups) share(Topic::fault, group);
      for (const auto& [route, transfers] : frame.messages) ++weights[route.first], ++weights[route.second];
      std::vector<std::size_t> active;
      for (std::size_t node = 0; node < weights.size(); ++node)
        if (frame.cluster.node(node).role.style == RoleStyle::active) active.push_back(node);
      share(Topic::role, active);
    }
    for (const ViolationMark& violation : story_.violations)
      if (violation.node) share(Topic::violation, {*violation.node});
    return weights;
  }

  void choose_nodes(std::size_t count) {
    const std::vector<double> weights = node_weights();
    nodes_ = nodes_asked_for(story_, options_);
    std::ranges::stable_sort(nodes_, [&](std::size_t a, std::size_t b) { return weights[a] > weights[b]; });
    const auto is_bystander = [&](std::size_t node) {
      return options_.nodes.empty() && weights[node] == 0 && story_.nodes[node].kind != "server" &&
             !story_.is_client(node);
    };
    while (count > kStageNodesRoomy && (count > nodes_.size() || is_bystander(nodes_[count - 1]))) --count;
    const auto end = nodes_.begin() + static_cast<std::ptrdiff_t>(std::min(count, nodes_.size()));
    omitted_.assign(end, nodes_.end());
    nodes_.erase(end, nodes_.end());
    std::ranges::sort(nodes_, {}, [&](std::size_t node) { return std::pair(story_.is_client(node), node); });
  }

  [[nodiscard]] Sides sides_in(std::size_t index) const {
    const Sides sides = sides_of(story_, board_.frames[index].cluster, nodes_);
    return columns_of(sides) <= columns_max() + 1 ? sides : Sides{nodes_};
  }

  // Nodes stand as in the latest partition, or else the next one, so that they need not move when a wall appears.
  [[nodiscard]] Stage stage_for(std::size_t index, const Rect& area) const {
    Sides sides = sides_in(index);
    const bool has_walls = sides.size() > 1;
    for (std::size_t i = index; sides.size() < 2 && i-- > 0;) sides = sides_in(i);
    for (std::size_t i = index; sides.size() < 2 && i < board_.frames.size(); ++i) sides = sides_in(i);
    Stage stage = lay_out_stage(story_, sides, board_.frames, area);
    if (stage.lower - stage.upper < kRowDistanceRoomy)
      stage = lay_out_stage(story_, sides, std::span(board_.frames).subspan(index, 1), area);
    if (!has_walls) stage.walls.clear();
    return stage;
  }

  // The active faults that the stage does not show.
  [[nodiscard]] std::vector<std::string> fault_remarks(std::size_t index) const {
    std::vector<std::string> remarks;
    for (const FaultPhase* fault : board_.frames[index].cluster.faults()) {
      if (fault->groups.size() >= 2 && sides_in(index).size() > 1) {
        std::vector<std::size_t> exempt = nodes_;
        std::erase_if(exempt, [&](std::size_t node) { return groups_with(*fault, node).size() == 1; });
        if (!exempt.empty()) remarks.push_back(node_list(header_, exempt) + " can reach both sides");
      } else if (!changes_status(*fault)) {
        remarks.push_back("fault: " + fault_name(*fault));
      }
    }
    if (remarks.size() > kNamedFaultsMax) return {remarks.back(), counted(remarks.size() - 1, "more fault")};
    return remarks;
  }

  [[nodiscard]] std::vector<std::string> status_lines(std::size_t index, std::size_t messages_omitted) const {
    std::vector<std::string> parts = fault_remarks(index);
    parts.insert(parts.begin(), "at " + rounded_time(board_.frames[index].event.time));
    if (board_.frames.size() > 1)
      parts.insert(parts.begin(), fmt::format("Frame {} of {}", index + 1, board_.frames.size()));
    std::vector<std::string> omissions;
    if (!omitted_.empty())
      omissions.push_back(fmt::format("{} ({})", counted(omitted_.size(), "node"), node_list(header_, omitted_)));
    if (messages_omitted > 0) omissions.push_back(counted(messages_omitted, "message"));
    if (!omissions.empty()) parts.push_back("not drawn: " + joined(omissions));
    return wrapped(joined(parts, kSeparator), kTextLeast);
  }

  [[nodiscard]] std::vector<std::string> wrapped(const std::string& text, double size) const {
    return wrap_text(text, page_.width - 2 * kPageMargin, size);
  }

  // Returns the y below the lines.
  static double paint_lines(Canvas& canvas, const std::vector<std::string>& lines, double top, double size,
                            const Color& color) {
    for (const std::string& line : lines) {
      canvas.text({kPageMargin, top + size * kLineSpacing / 2}, line, {size, color, false, Align::left});
      top += size * kLineSpacing;
    }
    return top;
  }

  // Returns the y at which the stage begins.
  double paint_sentence(Canvas& canvas, const KeyEvent& event) const {
    if (options_.above > 0 && event.topic == Topic::boundary) return kAboveCaption;  // the slide's own text replaces it
    const std::string text = event.note.empty() ? event.sentence(header_) : event.note;
    const double size = wrapped(text, kSentenceSize).size() > 2 ? kLongSentenceSize : kSentenceSize;
    std::vector<std::string> lines = wrapped(text, size);
    if (lines.size() > kSentenceLinesMax && event.topic == Topic::violation) {
      lines.resize(kSentenceLinesMax);
      lines.back() += "…";
    }
    double bottom = paint_lines(canvas, lines, kAboveCaption + 1, size,
                                event.topic == Topic::violation ? theme_.violation : theme_.ink);
    if (!event.note.empty() && lines.size() == 1)
      bottom = paint_lines(canvas, wrapped(event.sentence(header_), kTextLeast), bottom + 1, kTextLeast, theme_.muted);
    return std::max(kStageTop, bottom + 1);
  }

  [[nodiscard]] Figure draw_frame(std::size_t index) const {
    const Snapshot& frame = board_.frames[index];
    Canvas canvas;
    paint_heading(canvas, make_heading(header_, "simulated time", {}, page_.width), theme_, page_.width);
    const double top = paint_sentence(canvas, frame.event);
    const double status_height =
        kTextLine * static_cast<double>(status_lines(index, story_.flights.size()).size() + 1) - 2;
    const Stage stage = stage_for(index, {kPageMargin, top, kPageMargin + stage_width_, page_.height - status_height});
    paint_nodes(canvas, theme_, story_, stage, frame, timer_max_);
    const std::size_t messages_omitted = paint_transfers(canvas, theme_, story_, stage, frame);
    paint_panel(canvas, theme_, header_, panel_, frame, nodes_,
                {stage.area.right + kPanelGap, top, page_.width - kPageMargin, stage.area.bottom});
    paint_lines(canvas, status_lines(index, messages_omitted), stage.area.bottom + 3, kTextLeast, theme_.muted);
    Figure figure = page_of(std::move(canvas), kStoryboardGraph, {page_.width, stage.area.bottom + status_height},
                            theme_, description(frame));
    if (board_.events_omitted > 0)
      figure.note = fmt::format("{} omitted; --pages all draws every one", counted(board_.events_omitted, "event"));
    return figure;
  }

  [[nodiscard]] std::string description(const Snapshot& frame) const {
    std::string text = fmt::format("At {}: {}", rounded_time(frame.event.time),
                                   joined({frame.event.note, frame.event.sentence(header_)}, " "));
    for (const std::size_t node : nodes_)
      if (const std::string state = joined(frame.captions[node]); !state.empty())
        text += fmt::format(" {}: {}.", header_.nodes[node].name, state);
    return text;
  }

  const Story& story_;
  const TraceHeader& header_;
  const ViewOptions& options_;
  const Theme& theme_;
  Storyboard board_;
  Panel panel_;
  PageShape page_;  // without the footer
  double stage_width_ = 0;
  TraceTime timer_max_ = 1;
  std::vector<std::size_t> nodes_, omitted_;
};

}  // namespace
}  // namespace storyboard

std::vector<Figure> draw_storyboard(const Recording& recording, const ViewOptions& options) {
  std::vector<Figure> figures = storyboard::StoryboardPages(recording, options).draw();
  for (Figure& figure : figures) finish_page(figure, options);
  return figures;
}

}  // namespace orrery::diagrams
