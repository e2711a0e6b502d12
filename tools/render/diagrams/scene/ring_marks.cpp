// Counts are of all keys where the run counted them, and otherwise of the listed sample. From whom a node got its keys
// is only said if all keys are listed.
#include "tools/render/diagrams/scene/ring_marks.hpp"

#include <algorithm>
#include <cmath>
#include <set>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "tools/base/console/text.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {

namespace {

/// "50 %", "24.2 %".
std::string ring_percent(double part, double whole) { return decimal(std::llround(1000 * part / whole), 10, 1) + " %"; }

std::string grouped_keys(std::uint64_t count) { return tools::grouped(count) + (count == 1 ? " key" : " keys"); }

bool is_cited_key(const ViewInput& input, const RingState& state, const RingState::Key& key) {
  return std::ranges::any_of(input.model.violations, [&](const ViolationMark& violation) {
    const auto& records = input.run.trace.records;
    return violation.event == records[state.record].event &&
           std::ranges::count(std::get<ClaimViolated>(records[violation.record].what).keys, key.name) > 0;
  });
}

class RingMarks {
 public:
  RingMarks(const ViewInput& input, const RingHistory& history, const RingChange& change)
      : input_(input), history_(history), change_(change), after_(change.after), moved_(change.moved_keys()) {}

  RingPanel panel(const std::vector<std::string>& walked, bool are_named) && {
    add_ring();
    if (change_.is_comparison)
      add_line(fmt::format("{} of {} differ", moved_.size(), grouped_keys(after_.keys.size())), Tone::harm);
    else if (change_.before)
      add_change_summary(*change_.before);
    else
      add_line(grouped_keys(after_.key_count()));
    if (are_named) {
      panel_.summary.resize(1);
      panel_.total.clear();
    }
    add_cited_keys();
    for (const std::string& each : walked)
      if (const auto key = std::ranges::find(after_.keys, each, &RingState::Key::name);
          key != after_.keys.end() && !input_.options.blank)
        add_walk(*key, are_named);
    if (are_named) label_walked_tokens();
    add_sample_lines();
    if (!are_named && !input_.options.blank && !after_.loads.empty()) add_loads();
    Mark& first = panel_.summary.front();
    first.detail = required;
    const std::vector<TraceRecord>& records = input_.run.trace.records;
    for (Index i = after_.record; i != none && records[i].event == records[after_.record].event; --i)
      if (std::holds_alternative<FactObserved>(records[i].what)) first.records.push_back(i);
    return std::move(panel_);
  }

  [[nodiscard]] GridPanel key_table() const {
    std::vector<RingState::Key> keys = after_.keys;
    sort_stably(keys, std::greater(),
                [&](const RingState::Key& key) { return std::pair(is_cited(key), moved_.contains(key.name)); });
    std::size_t name_size = 6;
    for (const RingState::Key& key : keys) name_size = std::max(name_size, key.name.size());
    const std::size_t columns = std::max<std::size_t>(1, 30 / name_size);
    GridPanel table{.columns = std::vector<Mark>(columns + 1)};
    for (const auto& [owner, load] : after_.loads) {
      std::vector<GridCell>& cells = table.rows.emplace_back(GridRow{owned(owner, name(owner))}).cells;
      for (const RingState::Key& key : keys)
        if (key.owner == owner && cells.size() < columns) cells.push_back(key_cell(key, cells.size()));
      if (cells.size() < load) cells.push_back({columns, {"+" + tools::grouped(load - cells.size()), {Tone::muted}}});
    }
    return table;
  }

 private:
  [[nodiscard]] bool is_node(Index owner) const { return owner < input_.model.nodes.size(); }
  [[nodiscard]] const std::string& reporter_of(const RingState& state) const {
    return input_.name(input_.run.trace.records[state.record].node.value());
  }
  [[nodiscard]] std::string plain_name(Index owner) const { return owner == none ? "nobody" : history_.name_of(owner); }

  [[nodiscard]] bool is_cited(const RingState::Key& key) const { return is_cited_key(input_, after_, key); }

  [[nodiscard]] bool has_cited_key() const {
    return std::ranges::any_of(after_.keys, [this](const RingState::Key& key) { return is_cited(key); });
  }

  /// A key that moved has the color of its old owner.
  [[nodiscard]] GridCell key_cell(const RingState::Key& key, std::size_t column) const {
    const auto old = moved_.find(key.name);
    GridCell cell{column, {key.name, owned(key.owner).style}, {}, old == moved_.end()};
    cell.mark.is_highlighted = is_cited(key);
    if (old == moved_.end()) return cell;
    cell.mark.style = owned(old->second).style;
    cell.second.text =
        (change_.is_comparison ? reporter_of(*change_.before) + ": " : "from ") + plain_name(old->second);
    return cell;
  }

  void add_cited_keys() {
    for (const RingState::Key& key : after_.keys) {
      if (!is_cited(key)) continue;
      if (!moved_.contains(key.name))
        add_line(fmt::format("{} belongs to {}", key.name, plain_name(key.owner)), Tone::harm);
      else if (change_.is_comparison)
        add_line(fmt::format("{} belongs to {} at {}, and to {} at {}", key.name, plain_name(moved_.at(key.name)),
                             reporter_of(*change_.before), plain_name(key.owner), reporter_of(after_)),
                 Tone::harm);
      else
        add_line(
            fmt::format("{} moved from {} to {}", key.name, plain_name(moved_.at(key.name)), plain_name(key.owner)),
            Tone::harm);
    }
  }

  [[nodiscard]] Mark owned(Index node, std::string text = {}) const {
    const Style style = node == none ? Style{Tone::muted} : Style{Tone::owner, history_.rank_of(node)};
    return {.text = std::move(text), .style = style, .node = is_node(node) ? node : none};
  }

  /// With its zone, and whether it is down: "n1 (east, down)".
  [[nodiscard]] std::string name(Index node, bool with_zone = true) const {
    if (!is_node(node)) return plain_name(node);
    const TraceTime time = input_.run.trace.records[after_.record].time;
    std::vector<std::string> notes;
    if (const std::string& zone = input_.model.nodes[node].zone; with_zone && !zone.empty()) notes.push_back(zone);
    if (std::ranges::any_of(input_.model.statuses, [&](const StatusSpan& span) {
          return span.node == node && span.status != NodeStatus::paused && span.from <= time && time < span.to;
        }))
      notes.emplace_back("down");
    return notes.empty() ? input_.name(node) : fmt::format("{} ({})", input_.name(node), joined(notes));
  }

  void add_line(std::string text, Tone tone = Tone::plain) { panel_.summary.push_back({std::move(text), {tone}}); }

  void add_ring() {
    for (const RingRange& range : owned_ranges(after_))
      panel_.arcs.push_back({owned(range.owner, name(range.owner)), range.from, range.turns});
    const std::vector<Index> gone = change_.is_comparison ? std::vector<Index>() : change_.left();
    const auto has_left = [&](Index node) { return std::ranges::count(gone, node) > 0; };
    for (const RingRange& range : change_.moved_ranges())
      panel_.previous_arcs.push_back(
          {owned(range.owner, has_left(range.owner) ? plain_name(range.owner) + " (left)" : ""), range.from,
           range.turns});
    for (const RingState::Token& token : (gone.empty() ? after_ : *change_.before).tokens)
      if (has_left(token.owner)) {
        const bool is_only = std::ranges::count(change_.before->tokens, token.owner, &RingState::Token::owner) == 1;
        panel_.tokens.push_back({owned(token.owner, is_only ? plain_name(token.owner) + " (left)" : token.label),
                                 turns_of(token.at), true});
      }
    // All tokens of a node that joins are new, so that needs no saying.
    const std::vector<Index> newcomers = change_.before ? change_.joined() : std::vector<Index>();
    for (const RingState::Token& token : after_.tokens) {
      const bool is_new = change_.before && !token.label.empty() && std::ranges::count(newcomers, token.owner) == 0 &&
                          !std::ranges::binary_search(change_.before->tokens, token.at, {}, &RingState::Token::at);
      panel_.tokens.push_back({owned(token.owner, token.label + (is_new ? " (new)" : "")), turns_of(token.at)});
    }
    sort_stably(panel_.tokens, {}, &RingPanel::Position::at);
    const bool circles_cited = has_cited_key();
    for (const RingState::Key& key : after_.keys)
      if (key.has_position)
        ((circles_cited ? is_cited(key) : moved_.contains(key.name)) ? panel_.moved_keys : panel_.keys)
            .push_back({owned(key.owner, key.name), turns_of(key.at)});
    for (RingPanel::Position& key : panel_.moved_keys) key.mark.is_highlighted = circles_cited || change_.is_comparison;
  }

  void add_change_summary(const RingState& before) {
    const std::uint64_t among =
        after_.keys_moved ? std::max(before.key_count(), after_.key_count()) : after_.keys.size();
    const std::uint64_t moved = std::min<std::uint64_t>(among, after_.keys_moved.value_or(moved_.size()));
    if (among == 0) return add_line(after_.loads.empty() ? "no nodes" : grouped_keys(after_.key_count()));
    add_line(fmt::format("{} of {} moved", tools::grouped(moved), grouped_keys(among)),
             change_.moved_needlessly().value_or(0) > 0 ? Tone::harm : Tone::plain);
    if (after_.loads.empty()) return;

    std::vector<std::string> shares{ring_percent(static_cast<double>(moved), static_cast<double>(among)) +
                                    (among < after_.key_count() ? " of the sample" : " of keys")};
    double turns = 0;
    for (const RingPanel::Arc& arc : panel_.previous_arcs) turns += arc.turns;
    if (!after_.tokens.empty()) shares.push_back(ring_percent(turns, 1) + " of the ring");
    add_line(joined(shares, "; "));
    const std::size_t came = change_.joined().size();
    const std::size_t went = change_.left().size();
    if ((came == 0) != (went == 0))
      add_line("an equal share is " +
               ring_percent(static_cast<double>(came + went), static_cast<double>(before.owners().size() + came)));

    // The loads show only net changes, which are the same for a good algorithm and a bad one.
    const std::optional<std::uint64_t> needless = change_.moved_needlessly();
    if (!needless) return;
    const auto add_segment = [&](std::uint64_t keys, const char* what, Tone tone) {
      panel_.total.push_back({{fmt::format("{} {}", tools::grouped(keys), what), {tone}}, keys});
    };
    add_segment(moved - std::min(*needless, moved), "had to move", Tone::strong);
    add_segment(*needless, "moved between the other nodes", *needless > 0 ? Tone::harm : Tone::plain);
    add_segment(among - moved, "stayed", Tone::muted);
  }

  void add_sample_lines() {
    std::vector<std::string> key;
    if (!panel_.keys.empty() && after_.keys.size() < after_.key_count())
      key.push_back(fmt::format("{} of {} shown", after_.keys.size(), grouped_keys(after_.key_count())));
    if (!panel_.moved_keys.empty() && !panel_.arcs.empty())
      key.emplace_back(has_cited_key()         ? "circled: in the violation"
                       : change_.is_comparison ? "circled: differs"
                                               : "circled: moved");
    if (!panel_.previous_arcs.empty())
      key.push_back(change_.is_comparison ? "outer arc: owner at " + reporter_of(*change_.before)
                                          : "outer arc: old owner");
    if (std::ranges::any_of(panel_.tokens, &RingPanel::Position::is_hollow)) key.emplace_back("hollow: removed");
    if (std::ranges::any_of(panel_.walks, [](const RingPanel::Walk& walk) {
          return std::ranges::any_of(walk.stops, &RingPanel::Position::is_hollow);
        }))
      key.emplace_back("×: skipped");
    if (!key.empty()) add_line(joined(key, "; "), Tone::muted);
  }

  void add_walk(const RingState::Key& key, bool is_named) {
    constexpr std::size_t skipped_max = 4;
    std::vector<Index> holders{key.owner};
    holders.insert(holders.end(), key.replicas.begin(), key.replicas.end());
    std::vector<std::string> names(holders.size());
    std::ranges::transform(holders, names.begin(), [&](Index holder) { return name(holder, !is_named); });
    RingPanel::Walk walk{{{key.name, {is_cited(key) ? Tone::harm : Tone::strong}}, turns_of(key.at)}};
    const std::vector<RingPanel::Position>& tokens = panel_.tokens;  // with those that were removed
    const auto first = static_cast<std::size_t>(
        std::ranges::lower_bound(tokens, walk.key.at, {}, &RingPanel::Position::at) - tokens.begin());
    for (std::size_t i = 0; i < tokens.size() && std::ranges::count(holders, none) < std::ssize(holders); ++i) {
      const RingPanel::Position& token = tokens[(first + i) % tokens.size()];
      if (token.is_hollow && i > 0) continue;  // only the first one was the key's owner
      const auto holder =
          std::ranges::find(holders, token.mark.style, [this](Index each) { return owned(each).style; });
      const bool is_skipped = token.is_hollow || holder == holders.end();
      walk.stops.push_back({token.mark, token.at, is_skipped});
      if (!is_skipped) *holder = none;
    }
    if (walk.stops.size() > holders.size() + skipped_max)
      std::erase_if(walk.stops, [](const auto& stop) { return stop.is_hollow; });
    const auto old = moved_.find(key.name);
    if (!key.replicas.empty())
      add_line(fmt::format("{} is stored on {}", key.name, joined(names)));
    else if (!is_cited(key) && old != moved_.end() && !change_.is_comparison)
      add_line(fmt::format("{} moved from {} to {}", key.name, plain_name(old->second), names.front()));
    else if (!is_cited(key))
      add_line(fmt::format("{} belongs to {}", key.name, names.front()));
    if (key.has_position && !walk.stops.empty()) panel_.walks.push_back(std::move(walk));
  }

  /// Tokens name their zones. Of many, only those on a walk keep their labels, and one of each other owner.
  void label_walked_tokens() {
    constexpr std::size_t labels_max = 16;
    std::set<double> labeled;
    std::set<Style> owners;
    for (const RingPanel::Walk& walk : panel_.walks)
      for (const RingPanel::Position& stop : walk.stops) {
        labeled.insert(stop.at);
        owners.insert(stop.mark.style);
      }
    for (RingPanel::Position& token : panel_.tokens) {
      Mark& mark = token.mark;
      if (panel_.tokens.size() > labels_max && !owners.insert(mark.style).second && !labeled.contains(token.at))
        mark.text.clear();
      else if (mark.node != none && !input_.model.nodes[mark.node].zone.empty())
        mark.text += " · " + input_.model.nodes[mark.node].zone;
    }
  }

  [[nodiscard]] std::uint64_t replicas_on(const RingState& state, Index node) const {
    if (!change_.lists_all_keys()) return 0;
    std::uint64_t count = 0;
    for (const RingState::Key& key : state.keys)
      count += static_cast<std::uint64_t>(std::ranges::count(key.replicas, node));
    return count;
  }

  [[nodiscard]] RingPanel::Bar bar_of(const RingState& state, Index node) const {
    return {{owned(node), state.load_of(node)}, {owned(node), replicas_on(state, node), true}};
  }

  /// " (7 from C, 2 from A)"; empty if the node got none, or got them from many.
  [[nodiscard]] std::string sources_text(Index node) const {
    constexpr std::size_t sources_max = 3;
    std::map<Index, std::size_t> sources;
    for (const RingState::Key& key : after_.keys)
      if (key.owner == node && moved_.contains(key.name)) ++sources[moved_.at(key.name)];
    if (!change_.lists_all_keys() || sources.empty() || sources.size() > sources_max) return {};
    std::vector<std::string> parts;
    parts.reserve(sources.size());
    for (const auto& [source, count] : sources) parts.push_back(fmt::format("{} from {}", count, plain_name(source)));
    return fmt::format(" ({})", joined(parts));
  }

  void add_loads() {
    std::set<Index> nodes;
    for (const RingState* state : {change_.before ? &*change_.before : &after_, &after_})
      for (const auto& [node, count] : state->loads) nodes.insert(node);
    std::string& title = panel_.loads_title.text = is_node(*nodes.rbegin()) ? "keys per node" : "keys per member";
    if (change_.is_comparison)
      title += fmt::format(", at {} → at {}", reporter_of(*change_.before), reporter_of(after_));
    else if (change_.before)
      title += ", before → after";
    for (const Index node : nodes) {
      RingPanel::Load load{owned(node, name(node)), {tools::grouped(after_.load_of(node))}, bar_of(after_, node)};
      const std::uint64_t replicas = load.bar.back().keys;
      std::string replicas_text = counted(replicas, "replica");
      if (change_.before) {
        load.before = bar_of(*change_.before, node);
        load.count.text = fmt::format("{} → {}", tools::grouped(change_.before->load_of(node)), load.count.text);
        replicas_text = fmt::format("{} → {}", load.before.back().keys, replicas_text);
      }
      const bool has_replicas = replicas > 0 || (change_.before && load.before.back().keys > 0);
      replicas_text = has_replicas ? fmt::format("; {}", replicas_text) : "";
      load.count.short_text = load.count.text + replicas_text;
      load.count.text += sources_text(node) + replicas_text;
      panel_.loads.push_back(std::move(load));
    }
    rank_loads();
  }

  /// The nodes whose load changed most come first, and then those that hold most.
  void rank_loads() {
    std::vector<RingPanel::Load*> loads;
    loads.reserve(panel_.loads.size());
    for (RingPanel::Load& load : panel_.loads) loads.push_back(&load);
    sort_stably(loads, std::greater(), [](const RingPanel::Load* load) {
      const std::uint64_t now = load->bar.front().keys;
      const std::uint64_t then = load->before.empty() ? now : load->before.front().keys;
      return std::pair(std::max(now, then) - std::min(now, then), now);
    });
    for (std::size_t i = 0; i < loads.size(); ++i) loads[i]->name.detail = i + 1;
  }

  const ViewInput& input_;
  const RingHistory& history_;
  const RingChange& change_;
  const RingState& after_;
  std::map<std::string, Index> moved_;
  RingPanel panel_;
};

}  // namespace

std::vector<std::string> keys_named_by(std::string_view entry, const RingState& state) {
  const std::string pattern(entry.substr(0, find_unquoted(entry, ":")));
  std::vector<std::string> names;
  for (const RingState::Key& key : state.keys)
    if (has_word(pattern, key.name)) names.push_back(key.name);
  return names;
}

std::vector<std::string> example_keys(const ViewInput& input, const RingChange& change) {
  constexpr std::size_t cited_max = 3;
  std::vector<std::string> names;
  for (const RingState::Key& key : change.after.keys)
    if (names.size() < cited_max && is_cited_key(input, change.after, key)) names.push_back(key.name);
  // A key with two replicas on one node is the best example, and then one that moved.
  const auto interest = [moved = change.moved_keys()](const RingState::Key& each) {
    std::set<Index> holders(each.replicas.begin(), each.replicas.end());
    holders.insert(each.owner);
    return std::pair(holders.size() <= each.replicas.size(), moved.contains(each.name));
  };
  const auto example = std::ranges::max_element(change.after.keys, {}, interest);
  if (names.empty() && example != change.after.keys.end() && !example->replicas.empty()) names.push_back(example->name);
  return names;
}

RingPanel ring_panel(const ViewInput& input, const RingHistory& history, const RingChange& change,
                     const std::vector<std::string>& walked, bool are_named) {
  return RingMarks(input, history, change).panel(walked, are_named);
}

GridPanel ring_key_table(const ViewInput& input, const RingHistory& history, const RingChange& change) {
  return RingMarks(input, history, change).key_table();
}

std::vector<std::optional<RingPanel>> ring_panels(const ViewInput& input, const std::vector<Instant>& instants) {
  const RingHistory history(input.run.trace);
  std::vector<std::optional<RingPanel>> panels;
  std::optional<RingState> previous;
  for (const Instant& instant : instants) {
    const auto next = std::ranges::upper_bound(history.records(), instant, {}, [&](Index record) {
      return Instant{input.run.trace.records[record].time, record};
    });
    panels.emplace_back();
    if (next == history.records().begin()) continue;
    RingChange change{previous, history.state(*std::prev(next))};
    if (previous && previous->record == change.after.record) change.before.reset();
    // The run's count covers only the last of several changes.
    if (change.before && change.before->record != *std::prev(next, 2)) change.after.keys_moved.reset();
    panels.back() = ring_panel(input, history, change);
    previous = std::move(change.after);
  }
  return panels;
}

}  // namespace orrery::diagrams
