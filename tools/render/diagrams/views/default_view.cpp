// One rule for each view, and the first that applies wins. Most failures need their messages to be understood, so most
// views are never chosen for one.
#include "tools/render/diagrams/views/default_view.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <set>
#include <string_view>
#include <variant>

#include <nlohmann/json.hpp>

#include "tools/render/diagrams/handovers.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/intervals.hpp"
#include "tools/render/diagrams/ring_shares.hpp"
#include "tools/render/diagrams/sequence/subject.hpp"
#include "tools/render/diagrams/views/all_views.hpp"
#include "tools/render/traffic/packets.hpp"

namespace orrery::diagrams {
namespace {

/// So many operations make a distribution, and are too many for a bar each.
constexpr std::size_t workload_operations_min = 100;

std::ptrdiff_t count_facts(const TraceFile& trace, const std::string& type) {
  return std::ranges::count_if(trace.records, [&](const TraceRecord& record) {
    const auto* const fact = std::get_if<FactObserved>(&record.what);
    return fact != nullptr && fact->type == type;
  });
}

bool has_deadlock(const Recording& run) {
  return run.trace.header.waits && count_facts(run.trace, run.trace.header.waits->stuck) > 0;
}

/// Whether the author wrote reads or writes, and not only commands about nodes such as `join n4`.
bool has_scripted_requests(const Story& story) {
  return story.operations.size() <= sequence::scripted_operations_max &&
         std::ranges::any_of(story.operations, [&](const Operation& operation) {
           return std::ranges::none_of(story.nodes,
                                       [&](const TraceNode& node) { return has_word(operation.label, node.name); });
         });
}

/// The placement of keys changes, or it is all there is, or it violates a property by design and not through a bug.
bool is_about_ring(const Recording& run) {
  const std::optional<TraceRing>& ring = run.trace.header.ring;
  if (!ring) return false;
  const std::optional<TraceFile> shares = rings_from_shares(run.trace);
  const std::ptrdiff_t states = count_facts(shares ? *shares : run.trace, ring->shown);
  if (!run.story.violations.empty()) {
    const ViolationMark& mark = run.story.violations.front();
    const auto reports_ring = [&](const TraceRecord& record) {
      const auto* const fact = std::get_if<FactObserved>(&record.what);
      return record.event == mark.event && fact != nullptr && fact->type == ring->shown;
    };
    return run.trace.header.mutants.empty() && std::ranges::count(ring->claims, mark.claim) > 0 &&
           (shares || std::ranges::any_of(run.trace.records, reports_ring));
  }
  const bool is_quiet = run.story.operations.empty() && run.story.fault_spans.empty();
  return states > (is_quiet ? 0 : 1) && !has_scripted_requests(run.story);
}

/// With scripted operations, the point is what became of them.
bool has_failover(const Recording& run) {
  const std::size_t operations = run.story.operations.size();
  return run.trace.header.handover && (operations == 0 || operations > sequence::scripted_operations_max) &&
         !handovers_of(run).empty();
}

/// Two nodes believe that they hold the same thing, a fault strikes while one does, or it changes hands and no note
/// points at something else.
bool is_about_lock(const Recording& run) {
  if (run.trace.header.handover || run.story.operations.size() >= workload_operations_min) return false;
  std::vector<Interval> beliefs = intervals_of(run.trace);
  std::erase_if(beliefs, [&](const Interval& each) {
    const TraceInterval& kind = run.trace.header.intervals[each.kind];
    return kind.truth || kind.wants || kind.doubt || kind.single || !run.story.is_client(each.node);
  });
  const auto overlaps = [](const Interval& a, const Interval& b) {
    return a.of == b.of && a.node != b.node && (b.from < a.to || !a.ended);
  };
  const auto is_struck = [&](const Interval& belief) {
    return std::ranges::any_of(run.story.fault_spans, [&](const FaultSpan& fault) {
      return belief.from <= fault.from && fault.from <= belief.to;
    });
  };
  const bool is_disturbed =
      std::ranges::adjacent_find(beliefs, overlaps) != beliefs.end() || std::ranges::any_of(beliefs, is_struck);
  if (!run.story.violations.empty()) return is_disturbed && run.trace.header.mutants.empty();
  const bool changes_hands = std::ranges::adjacent_find(beliefs, std::not_equal_to{}, &Interval::node) != beliefs.end();
  return is_disturbed || (changes_hands && run.story.notes.empty());
}

/// Servers start with logs that the scenario gave them.
bool has_initial_logs(const Recording& run) {
  std::set<std::size_t> started;
  for (const TraceRecord& record : run.trace.records) {
    if (std::holds_alternative<TimerFired>(record.what) || std::holds_alternative<Delivered>(record.what)) break;
    if (const auto* const log = std::get_if<LogChanged>(&record.what); log != nullptr && !log->cells.empty())
      started.insert(record.node.value());
  }
  return started.size() > 1;
}

bool has_suspicion(const Recording& run) {
  return std::ranges::any_of(intervals_of(run.trace),
                             [&](const Interval& each) { return run.trace.header.intervals[each.kind].doubt; });
}

bool has_gauges(const Recording& run) {
  return run.trace.header.gauges && count_facts(run.trace, run.trace.header.gauges->state) > 0;
}

/// A metric reaches one of its thresholds.
bool has_high_metric(const Recording& run) {
  const std::optional<TraceGauges>& gauges = run.trace.header.gauges;
  return has_gauges(run) && std::ranges::any_of(run.trace.records, [&](const TraceRecord& record) {
           const auto* const fact = std::get_if<FactObserved>(&record.what);
           if (fact == nullptr || fact->type != gauges->sampled) return false;
           const nlohmann::ordered_json sample = fact->body.parse();
           return std::ranges::any_of(gauges->lines, [&](const TraceGauges::Line& line) {
             return !line.thresholds.empty() && sample.value(line.field, 0.0) >= line.thresholds.front();
           });
         });
}

/// A workload runs, and no node wins a contest during it.
bool is_about_load(const Recording& run) {
  const Story& story = run.story;
  const auto first_win = std::ranges::find(story.faces, RoleStyle::active, &FaceMark::style);
  const TraceTime started = story.fault_spans.empty() || first_win == story.faces.end() ? 0 : first_win->time;
  return story.operations.size() >= workload_operations_min &&
         std::ranges::none_of(story.faces, [&](const FaceMark& mark) {
           return mark.time > started && mark.style == RoleStyle::contending && !mark.rank.empty();
         });
}

struct ViewRule {
  std::string_view view;
  bool (*applies)(const Recording& run);
  bool explains_failures = false;
};

constexpr std::array<ViewRule, 9> view_rules{{{"waits", has_deadlock},
                                              {"ring", is_about_ring, true},
                                              {"failover", has_failover},
                                              {"lock", is_about_lock, true},
                                              {"log", has_initial_logs},
                                              {"metrics", has_high_metric},
                                              {"performance", is_about_load},
                                              {"metrics", has_gauges},
                                              {"membership", has_suspicion}}};

/// Whether the options ask for a time axis, or for every message.
bool needs_space_time(const ViewOptions& options) {
  return options.packets || !options.only.empty() || options.pages > 1 || options.build > 1 ||
         options.time != TimeMode::compressed || options.reveal || options.blank;
}

}  // namespace

bool selects_messages(const ViewOptions& options) {
  return needs_space_time(options) || options.max_messages || options.from || options.to || !options.nodes.empty();
}

const View& default_view(const Recording& recording, const ViewOptions& options) {
  const bool needs_sequence = options.direction || !options.highlight.empty();
  if (needs_space_time(options)) return *find_view(needs_sequence ? "sequence" : "space-time");
  if (traffic::has_packets(recording.trace.header) && !options.direction) return *find_view("requests");
  if (needs_sequence) return *find_view("sequence");
  if (options.max_messages) return *find_view("space-time");
  for (const ViewRule& rule : view_rules) {
    const View& view = *find_view(rule.view);
    const bool has_time_axis = view.takes.find(" from ") != std::string_view::npos;
    if ((options.from || !options.nodes.empty()) && !has_time_axis) continue;
    if ((rule.explains_failures || recording.story.violations.empty()) && rule.applies(recording)) return view;
  }
  return *find_view("sequence");
}

}  // namespace orrery::diagrams
