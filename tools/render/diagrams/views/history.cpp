// The client history: each operation with its invocation, response and result, and faults as bands across all clients.
// A long run is cut to the operations around the first violation or the first fault.
#include <algorithm>
#include <map>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/asked.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/operation_lanes.hpp"
#include "tools/render/diagrams/strip_picture.hpp"
#include "tools/render/diagrams/views/views.hpp"

namespace orrery::diagrams {
namespace {

constexpr std::size_t kOperationsOfClient = 12;  // per page, unless a window was requested

// The moment that a short window should show: the first violation, else the first fault that is not there from the
// start, else the beginning.
TraceTime focus_of(const Story& story) {
  if (!story.violations.empty()) return story.violations.front().time;
  for (const FaultSpan& fault : story.fault_spans)
    if (fault.from > 0) return fault.from;
  return 0;
}

// A third of the operations before the focus, the rest after it; all if they fit.
TimeSpan choose_window(const Story& story, const ViewOptions& options, std::size_t operations_max) {
  TimeSpan window = asked_window(options, story.end);
  if (options.from && options.to) return window;
  std::vector<TraceTime> begins;
  for (const Operation& operation : story.operations)
    if (operation.from >= window.from && operation.from <= window.to) begins.push_back(operation.from);
  if (begins.size() <= operations_max) return window;
  std::sort(begins.begin(), begins.end());
  if (options.from || options.to) {
    if (options.from) window.to = begins[operations_max - 1];
    if (options.to) window.from = begins[begins.size() - operations_max];
    return window;
  }
  const auto focus =
      static_cast<std::size_t>(std::lower_bound(begins.begin(), begins.end(), focus_of(story)) - begins.begin());
  const bool violated = !story.violations.empty();
  const std::size_t before = violated ? operations_max - operations_max / 6 : operations_max / 3;
  const std::size_t first = std::min(focus - std::min(focus, before), begins.size() - operations_max);
  window.from = begins[first];
  window.to = first + operations_max < begins.size() ? begins[first + operations_max] : story.end;
  return window;
}

// The times at which an operation is in progress, a fault begins or ends, or a property is violated.
std::vector<TimeSpan> active_spans(const Story& story, const std::vector<std::size_t>& clients, TimeSpan window) {
  std::vector<TimeSpan> out;
  for (const Operation& operation : story.operations) {
    if (std::find(clients.begin(), clients.end(), operation.node) == clients.end()) continue;
    out.push_back({operation.from, operation.from});
    if (operation.to != kNever) out.push_back({operation.from, operation.to});
  }
  for (const FaultSpan& fault : story.fault_spans) {
    out.push_back({fault.from, fault.from});
    if (fault.to != kNever) out.push_back({fault.to, fault.to});
  }
  for (const ViolationMark& mark : story.violations) out.push_back({mark.time, mark.time});
  std::erase_if(out, [&](const TimeSpan& span) { return span.to < window.from || span.from > window.to; });
  return out;
}

class ClientHistory : StripPicture {
 public:
  ClientHistory(const Recording& recording, const ViewOptions& options) : StripPicture(recording, options) {
    for (const std::size_t node : nodes_asked_for(story_, options))
      if (std::any_of(story_.operations.begin(), story_.operations.end(),
                      [&](const Operation& operation) { return operation.node == node; }))
        clients_.push_back(node);
    if (clients_.empty()) throw std::invalid_argument("expected client operations, found none in this run");
    // Limit the number of operations so that their labels fit.
    window_ = choose_window(story_, options, std::min(options.message_limit(), kOperationsOfClient * clients_.size()));
  }

  Figure draw() {
    std::vector<StripRow> rows;
    std::vector<OperationLanes> lanes;
    std::size_t drawn = 0;
    const std::vector<TimeSpan> active = active_spans(story_, clients_, window_);
    for (const std::size_t client : clients_) {
      lanes.push_back(operation_lanes(story_, client, window_));
      drawn += lanes.back().operations.size();
      for (std::size_t i = 0; i < std::max<std::size_t>(lanes.back().count, 1); ++i)
        rows.push_back({i == 0 ? name(client) : "", kOperationRow + 12, true, i > 0, kOperationRow + 9});
    }
    std::string caption = counted(drawn, "operation");
    if (drawn < story_.operations.size()) caption += fmt::format(" of {}", story_.operations.size());
    // Where operations follow each other closely, a client gets a second line of labels, unless the page is tight.
    const Strip trial = make_strip(story_, window_, rows, page_, 0, &active);
    auto next_row = rows.begin();
    for (const OperationLanes& each : lanes) {
      const double more = needs_labels_below(trial, story_, each) ? kOperationLabel : 0;
      for (std::size_t i = 0; i < std::max<std::size_t>(each.count, 1); ++i) (next_row++)->height += more;
    }
    lay_out({caption}, rows, &active);
    paint_frame();
    paint_violations();
    std::size_t row = 0;
    for (const OperationLanes& each : lanes) {
      paint_operation_lanes(canvas_, strip_, theme_, story_, each, row, true);
      row += std::max<std::size_t>(each.count, 1);
    }
    has_faults_ = !strip_.faults.empty();
    return finished("history", paint_below(operation_entries(story_, clients_, window_)), alt());
  }

 private:
  [[nodiscard]] std::string alt() const {
    std::string text = alt_title("Client history of");
    for (const std::size_t client : clients_) {
      std::map<OperationPhase, std::size_t> outcomes;
      for (const Operation& operation : story_.operations)
        if (operation.node == client && meets(operation)) ++outcomes[operation.outcome];
      text += fmt::format(" {}: {} done, {} failed, {} unknown, {} pending.", name(client),
                          outcomes[OperationPhase::ok], outcomes[OperationPhase::fail],
                          outcomes[OperationPhase::unknown], outcomes[OperationPhase::invoke]);
    }
    for (const FaultSpan& fault : story_.fault_spans)
      if (meets(fault))
        text += fmt::format(" {}: {}.", time_range_text({fault.from, std::min(fault.to, story_.end)}), fault.text);
    return text;
  }

  std::vector<std::size_t> clients_;
};

}  // namespace

std::vector<Figure> draw_history(const Recording& recording, const ViewOptions& options) {
  return {ClientHistory(recording, options).draw()};
}

}  // namespace orrery::diagrams
