// ShiViz derives every clock anew from the lines and refuses a log in which one differs, so that exactly what it is
// shown is counted: an event for each line, no entry for a host that is not known yet, and a merge for each arrival.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <stdexcept>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/render/events/run_model.hpp"
#include "tools/render/exports/formats.hpp"
#include "tools/render/exports/step_words.hpp"

namespace orrery::exports {
namespace {

using namespace diagrams;

constexpr std::string_view kParser = R"re((?<host>\S*) (?<time>\d+) (?<kind>\w+) (?<clock>{.*})\n(?<event>.*))re";
constexpr std::string_view kDelimiter = R"re(^=== (?<trace>.*) ===$)re";

/// A display name as a host, which must match kParser and be a JSON key without escapes.
std::string shiviz_host(std::string name) {
  for (const std::string_view unusable : {" ", "\u00a0", "\u3000", "\"", "\\"})
    name = sim::replaced(name, unusable, "_");
  return name;
}

class Log {
 public:
  Log(const Recording& recording, const ViewOptions& options)
      : header_(recording.trace.header),
        from_(options.from.value_or(std::numeric_limits<TraceTime>::min())),
        to_(options.to.value_or(std::numeric_limits<TraceTime>::max())),
        clocks_(header_.nodes.size(), Clock(header_.nodes.size())),
        model_(recording.model),
        faces_(model_),
        last_line_(header_.nodes.size()) {
    if (from_ > to_) throw std::invalid_argument("the start of the window to export must not be after its end");
    for (const TraceRecord& record : recording.trace.records)
      if (const auto* lost = std::get_if<Lost>(&record.what)) fate_[lost->message] = lost->why;
    for (const TraceRecord& record : recording.trace.records)
      std::visit([&](const auto& what) { add(record, what); }, record.what);
  }

  [[nodiscard]] std::string text() const {
    std::string label = header_.scenario;
    if (!header_.variant.empty()) label += " #" + header_.variant;
    std::string out =
        fmt::format("{}\n{}\n=== {}, seed {} ===\n", kParser, kDelimiter, sim::one_line(label), header_.seed);
    for (const Line& line : lines_) {
      out += fmt::format("{} {} {} {}\n{}", shiviz_host(name(line.node)), line.time, line.kind, line.clock,
                         sim::one_line(line.text));
      out += '\n';
    }
    return out;
  }

 private:
  using Clock = std::vector<std::uint64_t>;
  struct Line {
    std::size_t node = 0;
    TraceTime time = 0;
    std::uint64_t event = 0;
    std::string_view kind;
    std::string clock;
    std::string text;
  };

  [[nodiscard]] bool shown(const TraceRecord& record) const { return from_ <= record.time && record.time <= to_; }

  /// Before the part that is shown nobody has a clock, as if the run began there.
  void tick(const TraceRecord& record, std::string_view kind, std::string text) {
    if (!shown(record)) return;
    const std::size_t node = *record.node;
    ++clocks_[node][node];
    std::string clock;
    for (std::size_t i = 0; i < header_.nodes.size(); ++i)
      if (clocks_[node][i] > 0)
        clock += fmt::format("{}\"{}\":{}", clock.empty() ? "" : ",", shiviz_host(name(i)), clocks_[node][i]);
    last_line_[node] = lines_.size();
    lines_.push_back({node, record.time, record.event, kind, "{" + clock + "}", std::move(text)});
  }

  /// Adds words to the node's event that they belong to; where there is none they are an event of their own.
  void tell(const TraceRecord& record, std::string_view kind, const std::string& words) {
    if (!shown(record)) return;
    const auto line = last_line_[*record.node];
    if (line && lines_[*line].event == record.event && lines_[*line].time == record.time)
      lines_[*line].text += "; " + words;
    else
      tick(record, kind, words);
  }

  void add(const TraceRecord&, const auto&) {}  // of anything else

  void add(const TraceRecord& record, const Sent& sent) {
    std::string text = fmt::format("send {} to {}", sent.label.empty() ? sent.type : sent.label, name(sent.to));
    if (const auto lost = fate_.find(sent.message); lost != fate_.end())
      text += fmt::format(" (lost: {})", lost->second);
    tick(record, "send", std::move(text));
    in_flight_[sent.message] = {clocks_[*record.node], sent.label.empty() ? sent.type : sent.label};
  }

  void add(const TraceRecord& record, const Delivered& delivered) {
    const auto& [clock, label] = in_flight_.at(delivered.message);
    if (!shown(record)) return;
    Clock& own = clocks_[*record.node];
    for (std::size_t i = 0; i < own.size(); ++i) own[i] = std::max(own[i], clock[i]);
    tick(record, "receive", fmt::format("receive {} from {}", label, name(delivered.from)));
  }

  void add(const TraceRecord& record, const TimerFired& timer) {
    tick(record, "timer", fmt::format("timer {}", timer.timer));
  }

  void add(const TraceRecord& record, const diagrams::Durable& durable) {
    tick(record, "durable", fmt::format("durable up to {}", durable.upto));
  }

  void add(const TraceRecord& record, const FaceChanged&) {
    const FaceMark* mark = faces_.at(record);
    if (mark != nullptr && !mark->role.empty()) tell(record, "role", mark->words());
  }

  void add(const TraceRecord& record, const FactObserved& fact) {
    if (!fact.label.empty()) tell(record, "fact", fact.label);
  }

  void add(const TraceRecord& record, const OperationStep& step) {
    tick(record, "operation", fmt::format("{} {}", words_of_step(step), step.label));
  }

  void add(const TraceRecord& record, const StatusChanged& changed) {
    std::string text(is_first_boot(model_, record, changed) ? "up" : words_of_status(changed));
    if (!changed.why.empty()) text += fmt::format(" ({})", changed.why);
    tick(record, "status", std::move(text));
  }

  void add(const TraceRecord& record, const ClaimViolated& violated) {
    TraceRecord at = record;
    if (!at.node && !lines_.empty()) at.node = lines_.back().node;
    if (at.node) tick(at, "violation", fmt::format("VIOLATED {}: {}", violated.claim, violated.evidence));
  }

  [[nodiscard]] const std::string& name(std::size_t node) const { return header_.nodes[node].name; }

  const TraceHeader& header_;
  TraceTime from_, to_;
  std::vector<Clock> clocks_;
  const RunModel& model_;
  FaceCursor faces_;
  std::vector<std::optional<std::size_t>> last_line_;                 // by node
  std::map<std::uint64_t, std::string> fate_;                         // by message: why it was lost
  std::map<std::uint64_t, std::pair<Clock, std::string>> in_flight_;  // by message: the sender's clock, and its words
  std::vector<Line> lines_;
};

}  // namespace

std::string shiviz(const Recording& recording, const ViewOptions& options) { return Log(recording, options).text(); }

std::string shiviz_caution(std::string_view log) {
  constexpr std::size_t head = 3;  // lines before the first event
  const auto lines = static_cast<std::size_t>(std::count(log.begin(), log.end(), '\n'));
  const std::size_t events = lines < head ? 0 : (lines - head) / 2;
  if (events <= shiviz_events_max) return "";
  return fmt::format(
      "{} events: ShiViz's loading time grows quadratically with the length of a log, and is several minutes above {}; "
      "use --from and --to to export a part",
      events, shiviz_events_max);
}

}  // namespace orrery::exports
