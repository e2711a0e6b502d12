// Placing all keys, changing the members, and counting what moved. The journal holds the seed and the changes; from
// them a directory that was down finds every key where it was.
#include "algorithms/placement/protocol/directory.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <map>
#include <span>

#include <fmt/format.h>

#include "algorithms/hashing/balance.hpp"
#include "algorithms/hashing/show_ring.hpp"
#include "algorithms/process/ring_shown.hpp"

namespace orrery::placement {

namespace {

/// The first record of the journal.
struct Seeded {
  std::uint64_t seed = 0;
  ORRERY_DESCRIBE(Seeded, seed);
};

/// An order that was carried out.
struct Ordered {
  NodeId client{};
  Order order;
  ORRERY_DESCRIBE(Ordered, client, order);
};

constexpr std::uint64_t billion = 1'000'000'000;

Ratio ratio(std::uint64_t part, std::uint64_t of) {
  return {of == 0 ? 0 : static_cast<std::int64_t>(part * billion / of)};
}

Ratio nearest_ratio(double value) { return {static_cast<std::int64_t>(std::floor(value * 1e9 + 0.5))}; }

std::vector<std::pair<NodeId, Ratio>> pairs(const std::vector<NodeOf>& members) {
  std::vector<std::pair<NodeId, Ratio>> all;
  all.reserve(members.size());
  for (const NodeOf& member : members) all.emplace_back(member.node, member.weight);
  return all;
}

/// The members with their true weights, which a mutant's placement may ignore.
hashing::Members weighted_members(const Config& config, const std::vector<NodeOf>& members) {
  hashing::Members weighted;
  for (const auto& [node, weight] : members)
    weighted.add(
        {config.names[node.value], config.zones[node.value], static_cast<double>(weight.parts_per_billion) / 1e9});
  return weighted;
}

/// How often each member, and any other node, is among the `holders`.
std::map<NodeId, std::uint64_t> loads_by_node(const std::vector<NodeOf>& members, const std::vector<NodeId>& holders) {
  std::map<NodeId, std::uint64_t> loads;
  for (const NodeOf& member : members) loads[member.node] = 0;
  for (const NodeId node : holders)
    if (node != no_node) ++loads[node];
  return loads;
}

/// Counts the copies that are new on their nodes. `before` and `after` have `replicas` nodes for each key.
KeysMoved count_moves(std::span<const NodeId> before, std::span<const NodeId> after, std::uint32_t replicas,
                      const Change& change) {
  KeysMoved moves{.replicas = replicas};
  for (std::size_t first = 0; first < after.size(); first += replicas) {
    const std::span<const NodeId> old_nodes = before.subspan(first, replicas);
    const std::span<const NodeId> new_nodes = after.subspan(first, replicas);
    const auto moved = static_cast<std::uint64_t>(std::ranges::count_if(
        new_nodes, [&](NodeId node) { return node != no_node && !std::ranges::contains(old_nodes, node); }));
    const bool had = std::ranges::contains(old_nodes, change.node);
    const bool has = std::ranges::contains(new_nodes, change.node);
    const bool is_one_needed = change.after > change.before ? has && !had : had && !has;
    moves.moved += moved;
    moves.elsewhere += is_one_needed && moved > 0 ? moved - 1 : moved;
  }
  return moves;
}

bool is_same_session(const LastOrder& last, NodeId client, std::uint64_t number) {
  return last.client == client && last.answer.number >> 32U == number >> 32U;
}

}  // namespace

std::vector<const Type*> directory_records() { return {&type_of<Seeded>(), &type_of<Ordered>()}; }

void Directory::on_start(Context& context, const Durable& durable) {
  const JournalCut cut = inspect(durable);
  if (!cut.broken.empty()) return context.halt(cut.broken);
  if (cut.usable == 0) {
    static constexpr Site site("hashing.seed");
    state.seed = context.pick(site, 0xffff'ffffU);
    context.append(Message::of(Seeded{state.seed}));
  } else {
    state.seed = durable.records.front().content.as<Seeded>()->seed;
  }
  for (const NodeId node : config_->servers) state.members.push_back({node, config_->weights[node.value]});
  try {
    place_first();
  } catch (const hashing::PlacementError& error) {
    // Refused for good: what can't be placed is known when the scenario is read, so this is no surprise to anybody.
    ensure_failed(error.what(), "Directory::on_start");
  }
  for (std::size_t i = 1; i < cut.usable; ++i) {
    const Ordered& ordered = *durable.records[i].content.as<Ordered>();
    remember(ordered.client, {ordered.order.number, carry_out(ordered.order.command)});
  }
  find_owners();
  tell(context, {}, "");
}

void Directory::place_first() {
  hashing::AnyPlacement placement = config_->make(pairs(state.members), state.seed);
  const Ratio bound = config_->options.bounded_load;
  if (bound == Ratio{}) {
    placement_.emplace(std::move(placement));
  } else {
    bounded_.emplace(std::move(placement),
                     hashing::BoundedLoadsConfig{bound, config_->mutants.on(Mutant::cap_from_old_count)});
    for (std::uint32_t i = 0; i < config_->options.keys; ++i) bounded_->assign(std::to_string(i), config_->key(i));
  }
  state.epoch = 1;
}

void Directory::find_owners() {
  const std::vector<NodeId> nodes = config_->nodes_by_slot(placement().members());
  const std::vector<hashing::Slot> holders = bounded_ ? bounded_->holders() : std::vector<hashing::Slot>();
  std::vector<NodeId> owners;
  owners.reserve(config_->options.keys);
  for (std::uint32_t i = 0; i < config_->options.keys; ++i) {
    const hashing::Slot slot = bounded_ ? holders[i] : placement_->lookup(config_->key(i));
    owners.push_back(slot < nodes.size() ? nodes[slot] : no_node);
  }
  state.owners = Cow<std::vector<NodeId>>(std::move(owners));
  if (config_->options.replicas == 1)
    copies_ = state.owners;
  else
    find_copies(nodes, holders);
}

void Directory::find_copies(const std::vector<NodeId>& nodes, const std::vector<hashing::Slot>& bounded_owners) {
  const std::size_t replicas = config_->options.replicas;
  const hashing::Members& members = placement().members();
  std::vector<NodeId> copies(config_->options.keys * replicas, no_node);
  std::vector<hashing::Slot> slots(replicas);
  for (std::uint32_t i = 0; i < config_->options.keys; ++i) {
    std::size_t found = placement().lookup(config_->key(i), slots);
    if (bounded_ && members.holds(bounded_owners[i]) && bounded_owners[i] != slots.front()) {
      // The key has overflowed to another owner, which its other replicas follow.
      const std::vector<hashing::Slot> preferred(slots.data(), slots.data() + found);
      hashing::ReplicaWalk walk(members, slots);
      walk.offer(bounded_owners[i]);
      for (const hashing::Slot slot : preferred)
        if (members.holds(slot)) walk.offer(slot);
      found = walk.finish();
    }
    for (std::size_t k = 0; k < found; ++k)
      if (slots[k] < nodes.size()) copies[i * replicas + k] = nodes[slots[k]];
  }
  copies_ = Cow<std::vector<NodeId>>(std::move(copies));
}

std::string Directory::carry_out(const Message& command) {
  const auto* join = command.as<hashing::Join>();
  const auto* leave = command.as<hashing::Leave>();
  const auto* reweigh = command.as<hashing::Reweigh>();
  if (join == nullptr && leave == nullptr && reweigh == nullptr) return "no such command";
  const std::string& name = join != nullptr ? join->node : leave != nullptr ? leave->node : reweigh->node;
  const NodeId node = config_->node_called(name);
  if (node == no_node) return fmt::format("there is no node {}", name);
  const auto member =
      std::find_if(state.members.begin(), state.members.end(), [&](const NodeOf& each) { return each.node == node; });
  const bool there = member != state.members.end();
  if (join != nullptr && there) return fmt::format("{} is a member already", name);
  if (join == nullptr && !there) return fmt::format("{} is no member", name);
  Change change;
  change.node = node;
  change.before = there ? member->weight : Ratio{};
  change.after = reweigh != nullptr ? reweigh->weight : join != nullptr ? config_->weights[node.value] : Ratio{};
  change.kind = join != nullptr ? Change::Kind::join : leave != nullptr ? Change::Kind::leave : Change::Kind::weight;
  if (leave != nullptr && state.members.size() == 1) return fmt::format("{} is the last member", name);
  try {
    apply(change);
  } catch (const hashing::PlacementError& error) {
    return error.what();
  }
  if (join != nullptr)
    state.members.push_back({node, change.after});
  else if (leave != nullptr)
    state.members.erase(member);
  else
    member->weight = change.after;
  change_ = change;
  ++state.epoch;
  return {};
}

void Directory::apply(const Change& change) {
  const hashing::Member after = config_->member(change.node, change.after);
  const auto on = [&](auto& placement) {
    if (change.kind == Change::Kind::join)
      placement.add(after);
    else if (change.kind == Change::Kind::leave)
      placement.remove(placement.members().require(after.name));
    else
      placement.reweight(placement.members().require(after.name), after.weight);
  };
  if (bounded_)
    on(*bounded_);
  else
    on(*placement_);
}

void Directory::on(Context& context, NodeId from, const Order& order) {
  for (const LastOrder& last : state.answered) {
    if (!is_same_session(last, from, order.number) || order.number > last.answer.number) continue;
    if (config_->mutants.on(Mutant::retry_applied_again)) break;
    if (order.number == last.answer.number) context.send(from, Message::of(last.answer));
    return;
  }
  const std::vector<NodeOf> old_members = state.members;
  Carried answer{order.number, carry_out(order.command)};
  remember(from, answer);
  if (answer.refused.empty()) {
    context.append(Message::of(Ordered{from, order}));
    tell(context, move_keys(old_members), hashing::command_text(order.command));
  } else {
    context.observe(ChangeRefused{answer.refused});
  }
  if (config_->mutants.on(Mutant::acknowledged_before_disk)) context.send_now(from, Message::of(answer));
  context.send(from, Message::of(std::move(answer)));
}

void Directory::remember(NodeId client, const Carried& answer) {
  std::erase_if(state.answered, [&](const LastOrder& last) { return is_same_session(last, client, answer.number); });
  state.answered.push_back({client, answer});
}

KeysMoved Directory::move_keys(const std::vector<NodeOf>& old_members) {
  const Cow<std::vector<NodeId>> old_owners = state.owners;
  const Cow<std::vector<NodeId>> old_copies = copies_;
  find_owners();
  const std::uint32_t replicas = config_->options.replicas;
  KeysMoved moves = count_moves(*old_copies, *copies_, replicas, change_.value());
  state.moved = replicas == 1 ? moves.moved : count_moves(*old_owners, *state.owners, 1, change_.value()).moved;
  moves.epoch = state.epoch;
  moves.share = ratio(moves.moved, copy_count());
  const double ideal = hashing::ideal_moved_share(weighted_members(*config_, old_members),
                                                  weighted_members(*config_, state.members), replicas);
  moves.fair_share = nearest_ratio(ideal);
  return moves;
}

std::uint64_t Directory::copy_count() const {
  return config_->options.keys * std::min<std::uint64_t>(config_->options.replicas, state.members.size());
}

void Directory::tell(Context& context, const std::optional<KeysMoved>& moved, const std::string& what) const {
  std::map<NodeId, std::uint64_t> loads = loads_by_node(state.members, *copies_);
  std::int64_t weights = 0;
  for (const NodeOf& member : state.members) weights += member.weight.parts_per_billion;
  KeysPlaced placed{.epoch = state.epoch, .nodes = state.members.size()};
  for (const NodeOf& member : state.members) {
    const std::uint64_t load = loads[member.node];
    placed.max_over_mean = std::max(placed.max_over_mean, ratio(load * state.members.size(), copy_count()));
    const double share = static_cast<double>(load) / static_cast<double>(copy_count()) * static_cast<double>(weights) /
                         static_cast<double>(member.weight.parts_per_billion);
    const Ratio over_fair = nearest_ratio(share);
    placed.max_over_fair = std::max(placed.max_over_fair, over_fair);
    placed.min_over_fair = &member == &state.members.front() ? over_fair : std::min(placed.min_over_fair, over_fair);
  }
  context.observe(placed);
  if (moved) context.observe(*moved);
  if (const hashing::Ring* ring = placement().as<hashing::Ring>(); ring != nullptr && config_->options.shown_keys > 0)
    show_ring(context, *ring, what);
  for (const auto& group : {config_->servers, config_->spares})
    for (const NodeId node : group) {
      const bool member = std::ranges::contains(state.members, node, &NodeOf::node);
      const std::uint64_t load = loads[node];
      context.send(node, Message::of(Share{state.epoch, load, member, ratio(load, config_->options.keys)}));
    }
}

void Directory::show_ring(Context& context, const hashing::Ring& ring, const std::string& what) const {
  const std::uint64_t keys = state.owners->size();
  RingShown shown;
  shown.epoch = state.epoch;
  shown.change = what;
  shown.point = "vnode";
  const std::vector<NodeId> nodes = config_->nodes_by_slot(ring.members());
  shown.arcs = hashing::arcs_of(ring, nodes, config_->names);
  const bool are_weights_equal =
      !state.members.empty() &&
      std::ranges::count(state.members, state.members.front().weight, &NodeOf::weight) == std::ssize(state.members);
  shown.about = fmt::format("{} nodes x {} vnodes, {} keys, {}", state.members.size(),
                            are_weights_equal ? shown.arcs.size() / state.members.size() : config_->options.vnodes,
                            keys, name_of(config_->options.hash));
  if (bounded() != nullptr)
    shown.about += fmt::format(", load bound {} %", config_->options.bounded_load.parts_per_billion / 10'000'000);
  std::vector<hashing::Slot> holders(config_->options.shown_copies + std::size_t{1});  // the owner is the first
  for (std::uint32_t i = 0; i < keys && shown.keys.size() < config_->options.shown_keys; ++i) {
    if (i != 0 && config_->is_hot(i)) continue;
    const std::string key = config_->key(i);
    shown.keys.push_back({key, ring.hash(key), (*state.owners)[i]});
    const std::size_t found = ring.lookup(key, holders);
    for (std::size_t k = 1; k < found; ++k)
      shown.keys.back().copies.push_back(holders[k] < nodes.size() ? nodes[holders[k]] : no_node);
  }
  for (const auto& [node, load] : loads_by_node(state.members, *state.owners)) shown.loads.push_back({node, load});
  context.observe(std::move(shown));
}

void Operator::on_operation(Context& context, const Operation& operation) {
  ++state.orders;
  state.operation = operation.id;
  state.order = Message::of(Order{state.orders, operation.command});
  state.deadline = context.now() + (operation.timeout > Duration(0) ? operation.timeout : std::chrono::seconds(1));
  context.send_now(config_->directory, state.order);
  context.set_timer(retry_timer, std::chrono::milliseconds(100));
}

void Operator::on_timer(Context& context, TimerId) {
  if (state.operation == OperationId{}) return;
  if (context.now() >= state.deadline) {
    context.finish(state.operation, Outcome::unknown);
    state.operation = {};
    return;
  }
  context.ask_again(state.operation);
  context.send_now(config_->directory, state.order);
  context.set_timer(retry_timer, std::chrono::milliseconds(100));
}

void Operator::on(Context& context, NodeId, const Carried& carried) {
  if (state.operation == OperationId{} || carried.number != state.orders) return;
  context.cancel_timer(retry_timer);
  context.finish(state.operation, carried.refused.empty() ? Outcome::ok : Outcome::fail, Message::of(Done{}));
  state.operation = {};
}

}  // namespace orrery::placement
