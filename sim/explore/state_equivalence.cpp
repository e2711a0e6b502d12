// A reduction that a system declares is used only if all of its preconditions are known to hold.
#include "sim/explore/state_equivalence.hpp"

#include <algorithm>
#include <numeric>

namespace orrery::explore {
namespace {

/// More servers would have too many permutations.
constexpr std::uint32_t most_exchanged = 5;

class Unheard final : public Remembered {
 public:
  void note(std::uint64_t, NodeId, NodeId) override {}
  void note_steps() override { needs_steps = true; }

  bool needs_steps = false;
};

bool lists(const std::vector<std::string_view>& names, std::string_view name) {
  return std::ranges::find(names, name) != names.end();
}

template <class Test>
bool any_node(const sim::World& world, const Test& test) {
  for (std::uint32_t i = 0; i < world.node_count(); ++i)
    if (test(world.node({i}))) return true;
  return false;
}

/// Time matters if an operation is in progress, because its client may time out, or if a disk may be wiped, because a
/// new disk is named after its boot time.
bool is_timeless(const sim::World& world, const Budget& budget, const Exploring& facts) {
  if (facts.timeless == nullptr || budget.most.of(Cost::wipes) > 0) return false;
  if (any_node(world, [](const sim::Node& node) { return !node.outstanding.empty() || node.disk.damaged(); }))
    return false;
  std::vector<Message> commands;
  commands.reserve(world.history().size() + budget.asks.size());
  for (std::size_t i = 0; i < world.history().size(); ++i) commands.push_back(world.history()[i].command);
  for (const Ask& ask : budget.asks) commands.push_back(ask.command);
  return facts.timeless(world.setup().system_setup, commands);
}

bool hides_state(const sim::Node& node) {
  DigestSink sink;
  return !node.process->digest(sink);
}

bool has_equal_machines(const sim::World& world) {
  const sim::WorldSetup& setup = world.setup();
  return setup.links.empty() && std::ranges::all_of(setup.system_setup.servers, [&](NodeId server) {
           return setup.nodes[server.value].disk_size == setup.nodes.front().disk_size;
         });
}

}  // namespace

StateEquivalence equivalence_of(const sim::World& world, const Budget& budget, bool exact) {
  const sim::WorldSetup& setup = world.setup();
  StateEquivalence equivalence;
  equivalence.journals = budget.most.of(Cost::restarts) > 0;
  Unheard nobody;
  equivalence.recalls = !exact;
  // Properties written in the scenario count events, which only the nodes' sequences of steps reveal.
  equivalence.remembered = !exact && world.director() == nullptr && world.recall(nobody) && !nobody.needs_steps &&
                           !any_node(world, hides_state);
  if (!equivalence.remembered || setup.system->exploring == nullptr) return equivalence;
  const Exploring& facts = setup.system->exploring();
  equivalence.facts = &facts;
  equivalence.timeless = is_timeless(world, budget, facts);
  equivalence.spent = facts.spent != nullptr && budget.most.of(Cost::wipes) == 0 &&
                      !any_node(world, [](const sim::Node& node) { return node.disk.lying || node.disk.damaged(); });
  const auto servers = static_cast<std::uint32_t>(setup.system_setup.servers.size());
  if (equivalence.timeless && servers > 1 && servers <= most_exchanged && facts.symmetric != nullptr &&
      facts.symmetric(setup.system_setup) && has_equal_machines(world))
    equivalence.exchanged = servers;
  return equivalence;
}

Renamings::Renamings(std::uint32_t servers) : servers_(servers) {
  for (std::uint32_t i = 2; i <= servers; ++i) count_ *= i;
  names_.resize(std::size_t{servers} * count_);
  std::vector<std::uint8_t> order(servers);
  std::iota(order.begin(), order.end(), std::uint8_t{0});
  for (std::uint32_t lane = 0; lane < count_; ++lane) {
    for (std::uint32_t node = 0; node < servers; ++node) names_[node * count_ + lane] = order[node];
    std::next_permutation(order.begin(), order.end());
  }
}

void Renamings::add(Lanes lanes, std::uint64_t what, NodeId who, NodeId whom) const {
  const std::uint64_t topic = mix(0, what);
  for (std::uint32_t lane = 0; lane < count_; ++lane)
    lanes[lane] += mix(topic + name(lane, who.value), name(lane, whom.value));
}

LaneDigest::LaneDigest(const StateEquivalence& equivalence, const Renamings& renamings)
    : equivalence_(equivalence), renamings_(renamings) {
  constexpr std::size_t usual_depth = 8;
  open_.reserve(usual_depth);
  lanes_.resize(usual_depth * renamings.count());
  open(Open::Kind::in_order, 0);
}

template <class OfLane>
void LaneDigest::put_lanes(const OfLane& of_lane) {
  Open& whole = open_.back();
  if (whole.unread) return;
  const std::uint32_t place = whole.parts++;
  const Lanes sums = std::span(lanes_).subspan((open_.size() - 1) * renamings_.count(), renamings_.count());
  for (std::uint32_t lane = 0; lane < sums.size(); ++lane) {
    std::uint64_t& sum = sums[lane];
    if (whole.kind == Open::Kind::by_rank)
      sum += mix(renamings_.name(lane, place), of_lane(lane));
    else if (whole.kind == Open::Kind::unordered)
      sum += mix(0, of_lane(lane));
    else
      sum = mix(sum, of_lane(lane));
  }
}

void LaneDigest::put(std::uint64_t value) {
  put_lanes([value](std::uint32_t) { return value; });
}

void LaneDigest::open(Open::Kind kind, std::uint64_t start) {
  const std::size_t first = open_.size() * renamings_.count();
  if (lanes_.size() == first) lanes_.resize(2 * first);
  std::ranges::fill(std::span(lanes_).subspan(first, renamings_.count()), start);
  open_.push_back({kind});
}

void LaneDigest::close() {
  open_.pop_back();
  const ConstLanes part = std::span(lanes_).subspan(open_.size() * renamings_.count());
  put_lanes([&part](std::uint32_t lane) { return part[lane]; });
}

void LaneDigest::begin_object(std::string_view type_name) {
  const bool is_set = equivalence_.exchanged > 0 && lists(equivalence_.facts->rank_sets, type_name);
  open(is_set ? Open::Kind::rank_set : Open::Kind::in_order, name_hash(type_name));
}

void LaneDigest::key(std::string_view name) {
  open_.back().field = name;
  open_.back().unread = equivalence_.timeless && lists(equivalence_.facts->unread, name);
}

void LaneDigest::begin_list(std::uint64_t count) {
  const std::string_view field = open_.back().field;
  Open::Kind kind = Open::Kind::in_order;
  if (equivalence_.exchanged > 0 && lists(equivalence_.facts->by_rank, field)) kind = Open::Kind::by_rank;
  if (equivalence_.exchanged > 0 && lists(equivalence_.facts->unordered, field)) kind = Open::Kind::unordered;
  open(kind, mix(2, count));
}

void LaneDigest::number(std::uint64_t value) {
  if (open_.back().kind != Open::Kind::rank_set) return put(value);
  put_lanes([&](std::uint32_t lane) {
    std::uint64_t renamed = 0;
    for (std::uint32_t rank = 0; rank < equivalence_.exchanged; ++rank)
      renamed |= (value >> rank & 1U) << renamings_.name(lane, rank);
    return renamed;
  });
}

void LaneDigest::node(NodeId value) {
  put_lanes([&](std::uint32_t lane) { return std::uint64_t{renamings_.name(lane, value.value)}; });
}

}  // namespace orrery::explore
