// A request is placed at its arrival and a reply at its departure, so a server's lane has the exact order in which it
// saw them, which is what decides a race. A message that was held up gets two rows: when it was sent and when it was
// read.
#include "tools/render/diagrams/requests/rows.hpp"

#include <algorithm>
#include <map>
#include <utility>
#include <variant>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/requests/connections.hpp"
#include "tools/render/diagrams/requests/suspicion.hpp"
#include "tools/render/diagrams/time_axis.hpp"
#include "tools/render/traffic/payload_text.hpp"

namespace orrery::diagrams::requests {
namespace {

constexpr std::size_t label_size_max = 170;
constexpr std::size_t repeated_label_size_max = 60;
constexpr std::size_t reminder_size_max = 36;
constexpr std::size_t notes_max = 10;  // of each source
constexpr std::uint64_t after_all_events = ~std::uint64_t{0};

/// Rounded to three digits or so: `756 ms`.
std::string rounded_duration(TraceTime duration) {
  TraceTime unit = 1;
  while (duration / unit >= 1000) unit *= 10;
  return time_text(duration / unit * unit);
}

class RowBuilder {
 public:
  RowBuilder(const Activity& activity, const Focus& focus, const ViewOptions& options)
      : activity_(activity), story_(activity.recording->story), focus_(focus), options_(options) {}

  std::vector<Row> build() {
    for (const std::size_t message : focus_.messages) add_message(message);
    for (const std::size_t fault : focus_.faults) add_fault(fault);
    add_output();
    add_facts();
    for (const ViolationMark& mark : story_.violations)
      rows_.push_back({Row::Kind::violation, {mark.time, after_all_events}, "", mark.node});
    std::erase_if(rows_, [&](const Row& row) { return is_excluded(row); });
    std::ranges::stable_sort(rows_, {}, [](const Row& row) { return std::pair(row.at, row.kind != Row::Kind::note); });
    add_request_reminders();
    add_connections();
    return with_gaps();
  }

 private:
  [[nodiscard]] const std::string& name(std::size_t node) const { return story_.nodes[node].name; }

  [[nodiscard]] bool is_excluded(const Row& row) const {
    if (row.kind == Row::Kind::violation) return row.at.time > options_.to.value_or(kNever);
    return row.kind == Row::Kind::note && !options_.nodes.empty() &&
           std::ranges::count(options_.nodes, name(*row.from)) == 0;
  }

  void add_note(std::size_t node, traffic::Instant at, const std::string& text) {
    rows_.push_back({Row::Kind::note, at, name(node) + " " + excerpt(text, focus_.identifiers, label_size_max), node});
  }

  /// An identifier's absence from a long reply cannot be seen in an excerpt.
  [[nodiscard]] std::string absence_remark(const traffic::Message& message) const {
    const bool is_cut = message.text.size() > label_size_max && message.text.size() < traffic::text_size_max;
    const bool is_checked = !story_.violations.empty() && story_.violations.front().node == message.to;
    if (!is_cut || !is_checked || focus_.identifiers.empty() || mentions_any(message.text, focus_.identifiers))
      return {};
    return fmt::format("does not contain {}", fmt::join(focus_.identifiers, " or "));
  }

  /// Names the request of each reply that does not directly follow it among the arrows between their two nodes.
  void add_request_reminders() {
    std::map<std::pair<std::size_t, std::size_t>, std::size_t> last_request;
    for (Row& row : rows_) {
      if (!row.to) continue;
      const traffic::Message& message = activity_.messages[row.message];
      const auto last = last_request.try_emplace(std::minmax(*row.from, *row.to), message.request).first;
      if (std::exchange(last->second, message.request) == message.request) continue;
      if (message.kind == traffic::Message::Kind::reply && message.request != row.message)
        row.text += fmt::format("  (reply to {})",
                                traffic::truncated(activity_.messages[message.request].text, reminder_size_max));
    }
  }

  void add_connections() {
    std::map<std::size_t, std::string> remarks = connection_remarks(activity_, focus_);
    for (Row& row : rows_) {
      if (row.kind != Row::Kind::request) continue;
      if (const auto remark = remarks.extract(row.message)) row.text += fmt::format("  [{}]", remark.mapped());
    }
  }

  /// Such a reset only answers a late reply, whose row already says that the connection is closed.
  [[nodiscard]] bool follows_hang_up(const traffic::Message& reset) const {
    return std::ranges::any_of(focus_.messages, [&](std::size_t index) {
      const traffic::Message& other = activity_.messages[index];
      return other.kind == traffic::Message::Kind::hang_up && other.request == reset.request &&
             other.from == reset.from;
    });
  }

  void add_message(std::size_t index) {
    using Kind = traffic::Message::Kind;
    const traffic::Message& message = activity_.messages[index];
    if (message.kind == Kind::hang_up) return add_note(message.from, message.sent, hang_up_text(message));
    if (message.kind == Kind::reset && follows_hang_up(message)) return;
    const bool is_request = message.request == index && message.kind != Kind::reply;
    const traffic::Instant readable = activity_.readable[index];
    Row row{is_request ? Row::Kind::request : Row::Kind::reply, message.sent,
            excerpt(message.text, focus_.identifiers, label_size_max), message.from, message.to};
    row.message = index;
    if (message.is_error) row.kind = Row::Kind::failure;
    row.is_muted = focus_.comparison.contains(index);
    const std::string unread = message.is_unread ? name(message.to) + " has closed the connection" : "";
    if (!activity_.is_held_up(index)) {
      if (is_request && readable.happens()) row.at = readable;
      row.stops_short = !readable.happens();
      row.remark = row.stops_short ? "not delivered" : unread.empty() ? absence_remark(message) : "too late: " + unread;
      return rows_.push_back(std::move(row));
    }
    const bool waits = readable != message.arrived;
    row.stops_short = !message.lost.empty() || !waits;
    row.remark = message.lost.empty() ? (waits ? fmt::format("waits: {} is paused", name(message.to)) : "delayed")
                                      : loss_remark(message);
    rows_.push_back(row);
    if (!readable.happens()) return;
    row.at = readable;
    row.text = traffic::truncated(message.text, repeated_label_size_max);
    row.stops_short = false;
    row.remark = fmt::format("{} {} late",
                             waits                  ? "read"
                             : message.lost.empty() ? "arrives"
                                                    : "resent by TCP, arrives",
                             rounded_duration(readable.time - message.sent.time));
    if (!unread.empty()) row.remark += "; " + unread;
    rows_.push_back(std::move(row));
  }

  [[nodiscard]] std::string hang_up_text(const traffic::Message& message) const {
    if (activity_.messages[message.request].from != message.from)
      return fmt::format("closes the connection from {} without replying", name(message.to));
    return fmt::format("gives up on {} after {} and closes the connection", name(message.to),
                       rounded_duration(message.sent.time - activity_.messages[message.request].sent.time));
  }

  [[nodiscard]] std::string loss_remark(const traffic::Message& message) const {
    if (message.lost == "crashed") return fmt::format("lost: {} is down", name(message.to));
    return message.lost == "partition" ? "lost in the partition" : "lost";
  }

  void add_fault(std::size_t index) {
    const FaultSpan& fault = story_.fault_spans[index];
    const std::string text =
        sim::replaced(traffic::escaped(fault.text), "Segment[kind=data,by_opener=false]", "replies");
    const bool ends = !fault.moment && fault.to != kNever;
    rows_.push_back({.kind = Row::Kind::fault_start,
                     .at = {fault.from, 0},
                     .text = ends ? fmt::format("{}, for {}", text, rounded_duration(fault.to - fault.from)) : text,
                     .fault = index});
    if (ends && fault.to <= options_.to.value_or(kNever))
      rows_.push_back({.kind = Row::Kind::fault_end, .at = {fault.to, 0}, .text = "end of " + text, .fault = index});
    if (const StatusSpan* const crash = crash_in(story_, fault)) add_last_sync(*crash);
  }

  /// Whether a request before a crash survives it depends on the last fsync.
  void add_last_sync(const StatusSpan& crash) {
    const auto precedes_crash = [&](std::size_t index) {
      return activity_.messages[index].to == crash.node && activity_.messages[index].arrived.time <= crash.from &&
             !focus_.comparison.contains(index);
    };
    if (std::ranges::none_of(focus_.messages, precedes_crash)) return;
    const TraceRecord* last = nullptr;
    for (const TraceRecord& record : activity_.recording->trace.records) {
      if (record.time > crash.from) break;
      const auto* const fact = std::get_if<FactObserved>(&record.what);
      if (fact != nullptr && record.node == crash.node && fact->type == "Syncing") last = &record;
    }
    if (last == nullptr || last->time < options_.from.value_or(0)) return;
    const std::string file = traffic::escaped(std::get<FactObserved>(last->what).body.member("file").value_or(""));
    add_note(crash.node, {last->time, last->event},
             fmt::format("starts its last fsync before the crash{}{}", file.empty() ? "" : ": ", file));
  }

  [[nodiscard]] bool follows_fault(TraceTime time) const {
    constexpr TraceTime aftermath = 2'000'000'000;
    return time <= options_.to.value_or(kNever) && std::ranges::any_of(focus_.faults, [&](std::size_t index) {
             return story_.fault_spans[index].from <= time && time - aftermath <= story_.fault_spans[index].to;
           });
  }

  /// Whether the node was busy with a shown call at this time.
  [[nodiscard]] bool is_in_shown_call(std::size_t node, TraceTime time) const {
    const auto is_shown = [&](std::size_t index) {
      const traffic::Message& message = activity_.messages[index];
      return focus_.messages.contains(index) && (message.from == node || message.to == node);
    };
    return std::ranges::any_of(activity_.calls, [&](const Call& call) {
      return call.from <= time && time <= call.to && std::ranges::any_of(call.messages, is_shown);
    });
  }

  /// Adds lines that mention an identifier, or if there are no identifiers, those of a shown call after a fault. What
  /// was printed with the violation appears below the diagram instead.
  void add_output() {
    std::size_t count = 0;
    for (const OutputLine& line : activity_.output) {
      if (count == notes_max || line.at.time > options_.to.value_or(kNever)) break;
      if (line.at.time < options_.from.value_or(0) || line.text.starts_with(' ')) continue;
      if (line.text.find(" HTTP/1.1\" ") != std::string::npos) continue;  // an access log repeats the arrows
      if (!story_.violations.empty() && line.at.event >= story_.violations.front().shown) break;
      if (focus_.identifiers.empty() ? !follows_fault(line.at.time) || !is_in_shown_call(line.node, line.at.time)
                                     : !mentions_any(line.text, focus_.identifiers))
        continue;
      add_note(line.node, line.at, "logs: " + line.text);
      ++count;
    }
  }

  /// A node reports what its disk has lost when it next runs.
  [[nodiscard]] bool ends_shown_fault(const TraceRecord& record) const {
    return std::ranges::any_of(focus_.faults, [&](std::size_t index) {
      const FaultSpan& fault = story_.fault_spans[index];
      const StatusSpan* const crash = crash_in(story_, fault);
      return std::ranges::count(fault.nodes, record.node) > 0 &&
             (crash == nullptr ? fault.to : crash->to) == record.time;
    });
  }

  /// Adds role changes and facts, such as data that a disk has lost, if they closely follow a shown fault.
  void add_facts() {
    std::size_t count = 0;
    for (const FaceMark& mark : story_.faces)
      if (mark.role_changed && mark.style == RoleStyle::active && follows_fault(mark.time) && count++ < notes_max)
        add_note(mark.node, {mark.time, mark.event}, "becomes " + traffic::escaped(mark.words()));
    count = 0;
    for (const TraceRecord& record : activity_.recording->trace.records) {
      const auto* const fact = std::get_if<FactObserved>(&record.what);
      if (fact == nullptr || !record.node || fact->label.empty()) continue;
      const bool is_effect = fact->type == "Ended" || fact->type == "Deadlocked" || fact->type == "ConnectionBroken";
      const bool is_shown =
          is_effect ? follows_fault(record.time) : fact->type == "DiskLost" && ends_shown_fault(record);
      if (is_shown && count++ < notes_max)
        add_note(*record.node, {record.time, record.event}, traffic::escaped(fact->label));
    }
  }

  /// Inserts a row wherever much time passes or many messages are omitted.
  [[nodiscard]] std::vector<Row> with_gaps() {
    constexpr TraceTime gap_min = 1'000'000'000;
    constexpr std::ptrdiff_t omitted_min = 10;
    std::vector<TraceTime> omitted;
    for (std::size_t i = 0; i < activity_.messages.size(); ++i)
      if (!focus_.messages.contains(i)) omitted.push_back(activity_.messages[i].sent.time);
    std::vector<Row> rows;
    bool has_heading = false;
    for (Row& row : rows_) {
      const TraceTime previous = rows.empty() ? row.at.time : rows.back().at.time;
      const auto count = std::ranges::lower_bound(omitted, row.at.time) - std::ranges::lower_bound(omitted, previous);
      if (row.at.time - previous >= gap_min || count >= omitted_min) {
        std::string text = rounded_duration(row.at.time - previous) + " later";
        if (count > 0) text += fmt::format(", after {}", counted(static_cast<std::size_t>(count), "other message"));
        rows.push_back({Row::Kind::gap, row.at, std::move(text)});
      }
      if (row.is_muted && !std::exchange(has_heading, true))
        rows.push_back({Row::Kind::heading, row.at, "in gray, for comparison: an earlier request of the same kind"});
      rows.push_back(std::move(row));
    }
    return rows;
  }

  const Activity& activity_;
  const Story& story_;
  const Focus& focus_;
  const ViewOptions& options_;
  std::vector<Row> rows_;
};

}  // namespace

std::vector<Row> rows_of(const Activity& activity, const Focus& focus, const ViewOptions& options) {
  return RowBuilder(activity, focus, options).build();
}

}  // namespace orrery::diagrams::requests
