// One pass over the records replays every server's log and role. At each instant, the indexes are first grouped into
// columns, and then each log becomes a row.
#include "tools/render/diagrams/scene/log_marks.hpp"

#include <algorithm>
#include <deque>
#include <optional>
#include <set>

#include <fmt/format.h>

#include "algorithms/process/assertion_names.hpp"
#include "tools/render/traffic/packets.hpp"

namespace orrery::diagrams {

namespace {

struct ReplayedLog {
  struct Entry {
    const TraceLogCell* cell;
    Index record;  ///< that wrote it
  };
  std::uint64_t first = 1;  ///< earlier entries are in a snapshot
  std::uint64_t committed = 0;
  std::deque<Entry> entries{};
  std::vector<Index> truncations{};  ///< the records that removed entries since the previous table

  [[nodiscard]] std::uint64_t last() const { return first + entries.size() - 1; }
  [[nodiscard]] bool has(std::uint64_t index) const { return first <= index && index <= last(); }
  [[nodiscard]] const Entry& at(std::uint64_t index) const { return entries[index - first]; }

  void apply(const LogChanged& change, Index record) {
    if (change.first != first && change.from == change.first) entries.clear();
    for (; first < change.first && !entries.empty(); ++first) entries.pop_front();
    first = change.first;
    committed = change.settled;
    const std::uint64_t kept = change.from - std::min(change.from, first);
    if (kept < entries.size()) {
      entries.resize(kept);
      truncations.push_back(record);
    }
    for (const TraceLogCell& cell : change.cells) entries.push_back({&cell, record});
  }
};

struct LogRow {
  std::size_t node = 0;
  ReplayedLog log{};
  std::uint64_t previous_last = 0;  ///< in the previous table
  Mark role{};
  Mark vote{};  ///< without text if the server has none
};

/// The indexes of one column.
struct LogRange {
  std::uint64_t first = 0, last = 0;
};

/// The indexes from 1 to `last`: a column for each that is kept, and one for each gap between those.
std::vector<LogRange> log_ranges(const std::set<std::uint64_t>& kept, std::uint64_t last) {
  std::vector<LogRange> ranges;
  std::uint64_t next = 1;
  for (const std::uint64_t index : kept) {
    if (index > next) ranges.push_back({next, index - 1});
    ranges.push_back({index, index});
    next = index + 1;
  }
  if (next <= last) ranges.push_back({next, last});
  return ranges;
}

/// The indexes that most deserve a column of their own: where logs first conflict, where each ends, and the last ones.
std::vector<std::uint64_t> notable_indexes(const std::vector<LogRow>& rows, std::uint64_t last, std::size_t count) {
  std::optional<std::uint64_t> conflict;
  for (const LogRow& one : rows)
    for (const LogRow& other : rows)
      for (std::uint64_t i = std::max(one.log.first, other.log.first); one.log.has(i) && other.log.has(i); ++i)
        if (*one.log.at(i).cell != *other.log.at(i).cell) conflict = std::min(i, conflict.value_or(i));
  std::vector<std::uint64_t> indexes;
  if (conflict) indexes.push_back(*conflict);
  indexes.push_back(last);
  for (const LogRow& row : rows) indexes.push_back(row.log.last());
  if (conflict) indexes.push_back(*conflict - 1);
  for (std::uint64_t i = 1; i < std::min<std::uint64_t>(count, last); ++i) indexes.push_back(last - i);
  return indexes;
}

std::vector<LogRange> log_columns(const std::vector<LogRow>& rows, std::uint64_t cited, bool is_cited_now,
                                  std::size_t columns_max) {
  std::uint64_t last = is_cited_now ? cited : 0;
  for (const LogRow& row : rows) last = std::max({last, row.log.last(), row.previous_last});
  const auto width = [&](const std::set<std::uint64_t>& kept) {
    std::size_t columns = 0;
    for (const LogRange& range : log_ranges(kept, last))
      columns += std::min<std::uint64_t>(range.last - range.first, 1) + 1;
    return columns;
  };
  std::set<std::uint64_t> kept;
  std::vector<std::uint64_t> indexes = notable_indexes(rows, last, columns_max);
  if (cited > 0) indexes.insert(indexes.begin(), {cited, cited - 1, cited + 1});
  for (const std::uint64_t index : indexes)
    if (index > 0 && index <= last && kept.insert(index).second && width(kept) > columns_max) kept.erase(index);
  return log_ranges(kept, last);
}

std::optional<GridCell> log_cell(const TraceLog& words, const LogRow& row, LogRange range) {
  const ReplayedLog& log = row.log;
  if (range.first > log.last()) {
    if (range.first > row.previous_last) return std::nullopt;
    return GridCell{.mark = {.style = {Tone::pending}, .legend = "removed entry"}};
  }
  const bool is_range = range.first < range.last;
  if (range.last < log.first || log.entries.empty())
    return GridCell{.mark = {.style = {Tone::muted}, .legend = "in a snapshot"}};

  const std::uint64_t last = std::min(range.last, log.last());
  const ReplayedLog::Entry& entry = log.at(last);
  const std::uint64_t term = entry.cell->rank;
  GridCell cell{.mark = {.text = fmt::format("{}{}", words.letter, term),
                         .style = {Tone::owner, std::max<std::uint64_t>(term, 1) - 1},
                         .records = {entry.record}},
                .is_pale = last > log.committed};
  if (!is_range) {
    cell.mark.short_text = std::to_string(term);
    cell.second.text = entry.cell->label;
    return cell;
  }
  if (const std::uint64_t earliest = log.at(std::max(range.first, log.first)).cell->rank; earliest != term) {
    cell.mark.text = fmt::format("{}{}–{}", words.letter, earliest, cell.mark.text);
    cell.mark.style = {Tone::plain};
  }
  if (last < range.last) cell.mark.text += fmt::format(" to {}", last);
  return cell;
}

class LogReplay {
 public:
  explicit LogReplay(const ViewInput& input)
      : input_(input), faces_(input.model), row_of_(input.model.nodes.size(), none) {
    std::set<std::size_t> keepers;
    for (const TraceRecord& record : input.run.trace.records) {
      if (record.node && std::holds_alternative<LogChanged>(record.what)) keepers.insert(*record.node);
      if (const auto* const violated = std::get_if<ClaimViolated>(&record.what)) {
        cited_ = violated->index.value_or(0);
        // The properties of unmodified binaries as such, like not crashing, say nothing about the protocol.
        const bool is_of_protocol = record.node && input.model.nodes[*record.node].kind == "server" &&
                                    !violated->claim.starts_with("programs.") &&
                                    !violated->claim.starts_with(assertion_prefix);
        is_about_votes_ = is_of_protocol && (cited_ == 0 || violated->claim.contains("vote"));
      }
    }
    for (const FaceMark& face : input.model.faces)
      if (!face.rank.empty() && input.model.nodes[face.node].kind == "server") keepers.insert(face.node);
    for (const std::size_t node : input.nodes)
      if (keepers.contains(node) || (input.model.nodes[node].kind == "server" && !input.header.rank)) {
        row_of_[node] = static_cast<Index>(rows_.size());
        rows_.push_back({node});
      }
  }

  /// REQUIRES: no later instant was requested before.
  GridPanel panel_at(Instant instant, std::size_t columns_max) {
    const std::vector<TraceRecord>& records = input_.run.trace.records;
    violation_ = none;
    for (; next_ < records.size() && Instant{records[next_].time, next_} <= instant; ++next_) replay(records[next_]);

    GridPanel panel{.corner = {"index"}};
    const std::vector<LogRange> ranges =
        log_columns(rows_, cited_, violation_ != none, columns_max - (is_about_votes_ ? 2 : 0));
    for (const LogRange& range : ranges)
      panel.columns.push_back(
          {range.first == range.last ? std::to_string(range.first) : fmt::format("{}–{}", range.first, range.last)});
    for (LogRow& row : rows_) {
      panel.rows.push_back(grid_row(row, ranges));
      votes_.push_back(row.vote);
      row.previous_last = row.log.last();
      row.log.truncations.clear();
    }
    return panel;
  }

  /// Adds a last column to the tables that panel_at() returned, if the violation is about votes and some were cast.
  void add_votes(std::vector<GridPanel>& panels) {
    auto vote = votes_.begin();
    if (std::ranges::all_of(votes_, [](const Mark& each) { return each.text.empty(); })) return;
    for (GridPanel& panel : panels) {
      for (GridRow& row : panel.rows) {
        if (vote->text.empty()) vote->text = "none";
        vote->is_highlighted = row.name.is_highlighted;
        row.cells.push_back({.column = panel.columns.size(), .mark = *vote++, .is_pale = true});
      }
      panel.columns.push_back({"vote"});
    }
  }

 private:
  void replay(const TraceRecord& record) {
    const FaceMark* const face = faces_.at(record);
    if (std::holds_alternative<ClaimViolated>(record.what)) violation_ = next_;
    if (!record.node || row_of_[*record.node] == none) return;
    LogRow& row = rows_[row_of_[*record.node]];
    if (const auto* const change = std::get_if<LogChanged>(&record.what)) row.log.apply(*change, next_);
    if (const auto* const state = std::get_if<FaceChanged>(&record.what); state != nullptr && is_about_votes_) {
      const std::string vote = state->face.member("voted_for").value_or("null");
      row.vote = {.text = vote == "null" ? "" : vote, .style = {Tone::muted}};
    }
    if (face != nullptr && face->role.empty() && !face->rank.empty() && traffic::has_packets(input_.header))
      row.role = {.text = "exited", .style = {Tone::down}, .records = {next_}};
    else if (face != nullptr)
      row.role = {.text = face->words(),
                  .style = style_of(face->style),
                  .records = {next_},
                  .short_text = face->rank,
                  .legend = face->role};
    if (const auto* const change = std::get_if<StatusChanged>(&record.what)) {
      if (change->status == NodeStatus::crashed || change->status == NodeStatus::halted)
        row.role = {.text = "down", .style = {Tone::down}, .records = {next_}};
      else if (change->status == NodeStatus::up && row.role.style.tone == Tone::down)
        row.role = {};
    }
  }

  [[nodiscard]] GridRow grid_row(const LogRow& row, const std::vector<LogRange>& ranges) const {
    GridRow out{input_.name_mark(row.node), row.role};
    out.name.records = row.log.truncations;
    out.name.is_highlighted = is_cited(row.node);
    for (std::size_t column = 0; column < ranges.size(); ++column) {
      std::optional<GridCell> cell = log_cell(*input_.header.log, row, ranges[column]);
      if (ranges[column].first == cited_ && is_cited(row.node)) {
        if (!cell) cell = GridCell{.mark = {.style = {Tone::pending}, .legend = "missing entry"}};
        cell->mark.is_highlighted = true;
        cell->mark.records.push_back(violation_);
      }
      if (!cell) continue;
      cell->column = column;
      out.cells.push_back(std::move(*cell));
    }
    return out;
  }

  [[nodiscard]] bool is_cited(std::size_t node) const {
    if (violation_ == none) return false;
    const TraceRecord& record = input_.run.trace.records[violation_];
    return record.node.value_or(node) == node ||
           std::ranges::count(std::get<ClaimViolated>(record.what).nodes, node) > 0;
  }

  const ViewInput& input_;
  FaceCursor faces_;
  std::vector<Index> row_of_;  // by node
  std::vector<LogRow> rows_;
  bool is_about_votes_ = false;  // the run's violation is
  std::vector<Mark> votes_;      // of each row of each table so far
  Index next_ = 0;               // the next record to replay
  Index violation_ = none;       // the record of one since the previous table
  std::uint64_t cited_ = 0;      // the index that the run's violation cites, or 0
};

}  // namespace

std::vector<GridPanel> log_panels(const ViewInput& input, const std::vector<Instant>& instants,
                                  std::size_t columns_max) {
  LogReplay replay(input);
  std::vector<GridPanel> panels;
  panels.reserve(instants.size());
  std::size_t columns = 0;
  for (const Instant& instant : instants) {
    panels.push_back(replay.panel_at(instant, columns_max));
    columns = std::max(columns, panels.back().columns.size());
  }
  for (GridPanel& panel : panels) panel.columns.resize(columns);  // so that cells have the same size in all
  replay.add_votes(panels);
  return panels;
}

std::string log_caption(const TraceLog& log) {
  return fmt::format("each entry shows its {}, and is filled if known to be {}", log.rank, log.settled);
}

}  // namespace orrery::diagrams
