// A system with a ring reports it in one fact. One without a ring reports no such fact, but each change sends every
// node a message with the fields `keys` and `member`, which is enough to draw the loads.
#include "tools/render/diagrams/scene/ring_states.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <set>
#include <stdexcept>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "algorithms/process/sorting.hpp"
#include "sim/scenario/guarded_json.hpp"

namespace orrery::diagrams {

namespace {

Index ring_owner_in(const std::vector<std::string>& names, const nlohmann::ordered_json& name) {
  if (name.is_null()) return none;
  const auto found = std::ranges::find(names, name.get<std::string>());
  if (found == names.end()) throw std::invalid_argument(fmt::format("it names an unknown node {}", name.dump()));
  return static_cast<Index>(found - names.begin());
}

RingState parse_ring_state(const TraceFile& trace, Index record, const std::vector<std::string>& names) {
  const nlohmann::ordered_json body = std::get<FactObserved>(trace.records[record].what).body.parse();
  RingState state{record, body.at("change").get<std::string>(), body.at("about").get<std::string>(),
                  body.at("point").get<std::string>()};
  for (const auto& arc : body.at("arcs"))
    state.tokens.push_back({arc.at("end").get<std::uint64_t>(), ring_owner_in(names, arc.at("owner")),
                            arc.at("label").get<std::string>()});
  if (std::ranges::adjacent_find(state.tokens, std::greater_equal(), &RingState::Token::at) != state.tokens.end())
    throw std::invalid_argument("expected its arcs to be sorted by their end points");
  for (const auto& key : body.at("keys")) {
    state.keys.push_back({key.at("name").get<std::string>(),
                          key.value("at", std::uint64_t{0}),
                          ring_owner_in(names, key.at("owner")),
                          {},
                          key.contains("at")});
    if (const auto copies = key.find("copies"); copies != key.end())
      for (const auto& copy : *copies) state.keys.back().replicas.push_back(ring_owner_in(names, copy));
  }
  sort_stably(state.keys, {}, &RingState::Key::at);
  for (const auto& load : body.at("loads"))
    if (const Index node = ring_owner_in(names, load.at("node")); node != none)
      state.loads[node] = load.at("keys").get<std::uint64_t>();
  return state;
}

/// A ring lists only a sample of the keys. The count of all that moved is the field `moved` of a fact of its event.
std::optional<std::uint64_t> keys_moved_until(const TraceFile& trace, Index after, Index record) {
  for (Index i = record; i != after && trace.records[i].event == trace.records[record].event; --i)
    if (const auto* const fact = std::get_if<FactObserved>(&trace.records[i].what))
      if (const auto moved = scenario::guarded_json(fact->body.member("moved").value_or("null"));
          moved.is_number_unsigned())
        return moved.get<std::uint64_t>();
  return std::nullopt;
}

/// The ranges that end at these hashes. Neighbors of one owner are merged, also across the top.
std::vector<RingRange> merged_ranges(const std::map<std::uint64_t, Index>& owner_by_end) {
  std::vector<RingRange> ranges;
  std::uint64_t from = owner_by_end.empty() ? 0 : owner_by_end.rbegin()->first;
  for (const auto& [end, owner] : owner_by_end) {
    if (ranges.empty() || ranges.back().owner != owner) ranges.push_back({turns_of(from), 0, owner});
    ranges.back().turns += from == end ? 1 : turns_of(end - from);
    from = end;
  }
  if (ranges.size() > 1 && ranges.back().owner == ranges.front().owner) {
    ranges.front().from = ranges.back().from;
    ranges.front().turns += ranges.back().turns;
    ranges.pop_back();
  }
  return ranges;
}

std::vector<Index> owners_only_in(const RingState& state, const RingState& other) {
  std::vector<Index> owners;
  std::ranges::set_difference(state.owners(), other.owners(), std::back_inserter(owners));
  return owners;
}

}  // namespace

std::uint64_t RingState::key_count() const {
  std::uint64_t sum = 0;
  for (const auto& [node, count] : loads) sum += count;
  return loads.empty() ? keys.size() : sum;
}

std::uint64_t RingState::load_of(Index node) const { return loads.contains(node) ? loads.at(node) : 0; }

std::vector<Index> RingState::owners() const {
  std::set<Index> found;
  for (const Token& token : tokens) found.insert(token.owner);
  if (tokens.empty())
    for (const auto& [node, count] : loads) found.insert(node);
  found.erase(none);
  return {found.begin(), found.end()};
}

Index RingState::owner_at(std::uint64_t hash) const {
  if (tokens.empty()) return none;
  const auto next = std::ranges::lower_bound(tokens, hash, {}, &Token::at);
  return (next == tokens.end() ? tokens.front() : *next).owner;
}

std::vector<RingRange> owned_ranges(const RingState& state) {
  std::map<std::uint64_t, Index> owner_by_end;
  for (const RingState::Token& token : state.tokens) owner_by_end[token.at] = token.owner;
  return merged_ranges(owner_by_end);
}

std::map<std::string, Index> RingChange::moved_keys() const {
  if (!before) return {};
  std::map<std::string, Index> old_owners;
  for (const RingState::Key& key : before->keys) old_owners[key.name] = key.owner;
  std::map<std::string, Index> moved;
  for (const RingState::Key& key : after.keys)
    if (const auto old = old_owners.find(key.name); old != old_owners.end() && old->second != key.owner)
      moved.insert(*old);
  return moved;
}

std::vector<RingRange> RingChange::moved_ranges() const {
  if (!before) return {};
  std::map<std::uint64_t, Index> old_owner_by_end;  // none if the range did not move
  for (const RingState* state : {&*before, &after})
    for (const RingState::Token& token : state->tokens) {
      const Index old = before->owner_at(token.at);
      old_owner_by_end[token.at] = old == after.owner_at(token.at) ? none : old;
    }
  std::vector<RingRange> ranges = merged_ranges(old_owner_by_end);
  std::erase_if(ranges, [](const RingRange& range) { return range.owner == none; });
  return ranges;
}

std::vector<Index> RingChange::joined() const { return before ? owners_only_in(after, *before) : std::vector<Index>(); }

std::vector<Index> RingChange::left() const { return before ? owners_only_in(*before, after) : std::vector<Index>(); }

std::optional<std::uint64_t> RingChange::moved_needlessly() const {
  const std::vector<Index> came = joined();
  const std::vector<Index> went = left();
  if (!before || (came.empty() && went.empty())) return std::nullopt;
  if (lists_all_keys()) {
    const std::map<std::string, Index> moved = moved_keys();
    return static_cast<std::uint64_t>(std::ranges::count_if(after.keys, [&](const RingState::Key& key) {
      return moved.contains(key.name) && !std::ranges::binary_search(went, moved.at(key.name)) &&
             !std::ranges::binary_search(came, key.owner);
    }));
  }
  if (!after.keys_moved || (!came.empty() && !went.empty())) return std::nullopt;
  std::uint64_t needed = 0;
  for (const Index node : came) needed += after.load_of(node);
  for (const Index node : went) needed += before->load_of(node);
  return *after.keys_moved - std::min(needed, *after.keys_moved);
}

RingHistory::RingHistory(const TraceFile& trace) : trace_(trace) {
  if (!trace.header.ring) return;
  for (const TraceNode& node : trace.header.nodes) names_.push_back(node.name);
  for (Index i = 0; i < trace.records.size(); ++i) {
    const auto* const fact = std::get_if<FactObserved>(&trace.records[i].what);
    if (fact == nullptr || fact->type != trace.header.ring->shown) continue;
    records_.push_back(i);
    for (const auto& load : scenario::guarded_json(fact->body.member("loads").value_or("[]"))) {
      if (!load.contains("node") || !load.at("node").is_string()) continue;
      if (std::ranges::count(names_, load.at("node").get<std::string>()) == 0) names_.push_back(load.at("node"));
      members_.insert(ring_owner_in(names_, load.at("node")));
    }
  }
  if (records_.empty()) read_assignments();
}

// The messages wait for a disk sync, so the change itself is the last fact before them. The last operation names it.
void RingHistory::read_assignments() {
  Index last_fact = none;
  std::string operation;
  for (Index i = 0; i < trace_.records.size(); ++i) {
    const auto& what = trace_.records[i].what;
    if (std::holds_alternative<FactObserved>(what)) last_fact = i;
    if (const auto* const step = std::get_if<OperationStep>(&what); step != nullptr && !records_.empty())
      operation = step->label;
    const auto* const sent = std::get_if<Sent>(&what);
    if (sent == nullptr || last_fact == none || sent->body.member("member") != "true") continue;
    const auto keys = scenario::guarded_json(sent->body.member("keys").value_or("null"));
    if (!keys.is_number_unsigned()) continue;
    const auto [state, is_new] = assignments_.try_emplace(last_fact, RingState{last_fact, operation});
    if (is_new) records_.push_back(last_fact);
    state->second.loads[static_cast<Index>(sent->to)] = keys.get<std::uint64_t>();
    members_.insert(static_cast<Index>(sent->to));
  }
  // A violation ends the run before the messages of its change are sent.
  if (!records_.empty() && last_fact > records_.back() && keys_moved_until(trace_, records_.back(), last_fact)) {
    assignments_[last_fact] = {last_fact, operation};
    records_.push_back(last_fact);
  }
}

RingState RingHistory::state(Index record) const {
  try {
    RingState state = assignments_.empty() ? parse_ring_state(trace_, record, names_) : assignments_.at(record);
    const auto position = std::ranges::lower_bound(records_, record);
    if (position != records_.begin()) state.keys_moved = keys_moved_until(trace_, *std::prev(position), record);
    return state;
  } catch (const std::exception& error) {
    throw std::invalid_argument(
        fmt::format("cannot read the ring state in event {}: {}", trace_.records[record].event, error.what()));
  }
}

std::size_t RingHistory::rank_of(Index node) const {
  if (!members_.contains(node)) return members_.size() + node;
  return static_cast<std::size_t>(std::distance(members_.begin(), members_.find(node)));
}

}  // namespace orrery::diagrams
