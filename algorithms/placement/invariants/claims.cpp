// Judged whenever the directory has placed its keys: most claims look at all of them. Who is a member follows from the
// orders in the directory's journal, not from the list that it places by.
#include "algorithms/placement/invariants/claims.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "algorithms/hashing/balance.hpp"
#include "algorithms/placement/protocol/directory.hpp"
#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/spec/ring_rules.hpp"

namespace orrery::placement {

std::span<const ClaimInfo> claim_infos() {
  using enum ClaimKind;
  static constexpr std::array infos{
      ClaimInfo{"hashing.owners_are_members",
                always,
                "Every key belongs to exactly one node, and that node is a member.",
                {}},
      titled("Keys belong to the next point on the ring",
             {"hashing.first_point",
              always,
              "On a ring, a key belongs to the node of the first point at or after its hash, wrapping around after the "
              "last point (Karger et al., 1997).",
              {}}),
      titled("A change moves only the keys that have to move",
             {"hashing.monotone",
              step,
              "Monotonicity: a join moves keys only to the new node, a leave moves only the keys of the departing "
              "node, and a weight change moves keys only to or from that node (Karger et al., 1997). Does not apply to "
              "bounded loads, Maglev, Redis Cluster or rings whose points depend on all weights.",
              {}}),
      titled("A change moves no more than a fair share",
             {"hashing.moved_share",
              step,
              "A join or a leave moves no more keys than the node's fair share plus random variation. The limit, and "
              "the algorithms for which it is checked, are those of the property hashing.balance.",
              {}}),
      titled("The order of the nodes does not matter", {"hashing.order_independent",
                                                        always,
                                                        "For algorithms that guarantee it, listing the same members in "
                                                        "a different order gives every key the same owner.",
                                                        {}}),
      titled("Replicas are on different nodes and zones",
             {"hashing.replicas_distinct",
              always,
              "The replicas of a key are on distinct nodes, starting with the owner, and in distinct zones if there "
              "are enough zones.",
              {}}),
      titled("A node's ring points are proportional to its weight",
             ClaimInfo{"hashing.weights",
                       always,
                       "On a ring, a node's number of points is proportional to its weight, after rounding.",
                       {}}),
      titled("Keys are distributed evenly",
             {"hashing.balance",
              always,
              "Without a hot key or a load bound, no node's key count exceeds a limit that random placement would "
              "exceed once in 10^12 placements. For a ring, the limit comes from Chernoff bounds on the length of a "
              "node's arcs and on the keys in them. For the algorithms jump, anchor, dx, memento, rendezvous and mod, "
              "it comes from the Chernoff bound for uniformly placed keys, with a chi-square test if a fair share is "
              "50 keys or more. Not checked for Envoy's ring, multi-probe, Maglev or the product-specific placements, "
              "for which no such bound is known.",
              {}}),
      titled("No node has more keys than the bound",
             {"hashing.cap",
              always,
              "With bounded loads, no node has more than ceil(c w m / W) of m keys, where c is the bound, w the node's "
              "weight and W the total weight (Mirrokni et al., 2018).",
              {}}),
      sometimes_claim("hashing.past_the_last_point", "A key hashes past the last point of the ring and wraps around.",
                      "raise the option `keys`, or lower `vnodes`", "algorithm=ring"),
      sometimes_claim("hashing.tie", "Two nodes have a point at the same position on the ring.",
                      "choose a 32-bit function for the option `hash`, and use many nodes and `vnodes`",
                      "algorithm=ring"),
      sometimes_claim("hashing.overflow", "Keys overflow from a full node to another node.",
                      "set the option `bounded_load` close to 1, or send many requests to one key with `hot_share`",
                      "bounded_load"),
      titled(
          "Acknowledged commands take effect",
          {"hashing.commands_applied",
           step,
           "A join, leave or weight change succeeds only if the directory has applied it since it was invoked, and has "
           "it on disk. No command is applied twice.",
           {},
           "workload=membership"}),
  };
  static_assert(infos.size() == claim_count);
  return infos;
}

namespace {

/// More keys than this only make the measurements more precise, so checks that repeat a lookup skip them.
constexpr std::uint32_t keys_looked_up_max = 100'000;

std::uint64_t billionths(const NodeOf& member) { return static_cast<std::uint64_t>(member.weight.parts_per_billion); }
std::uint64_t points_of(const Options& options, const NodeOf& member) {
  return hashing::ring_point_count(options.vnodes, billionths(member));
}

/// The hashes and owners that a ring should have, sorted.
using Points = std::vector<std::pair<std::uint64_t, std::string_view>>;

Points::const_iterator first_at_or_after(const Points& points, std::uint64_t hash) {
  return std::ranges::lower_bound(points, hash, {}, [](const auto& point) { return point.first; });
}

/// What is special about a position.
std::string position_text(const Points& points, std::uint64_t hash, const hashing::Ring& ring) {
  const auto next = first_at_or_after(points, hash);
  if (next == points.end())
    return fmt::format("it lies past the last point, which belongs to {}", points.back().second);
  if (next + 1 != points.end() && next[1].first == next->first)
    return fmt::format("{} has a point with the same hash, and the smaller name should win", next[1].second);
  for (const hashing::RingPoint& point : ring.points())
    if (point.hash == next->first) return fmt::format("its hash is {:x}, and the point's is {:x}", hash, next->first);
  return fmt::format("the ring lacks that point, whose position is a hash of the name {}", next->second);
}

/// How often a placement that is right may break the bounds of balance.
constexpr double balance_risk = 1e-12;

/// Who is a member since a record of the directory's journal, in the order in which they came.
struct Standing {
  Lsn since{};
  std::vector<NodeOf> members;
  std::pair<NodeId, std::uint64_t> order{no_node, 0};  ///< the operator and the number of the order in that record
};

struct Ghost {
  Cow<std::vector<NodeId>> owners;
  std::vector<Standing> standings;  ///< the first: from the beginning
};

class PlacementJudge final : public Judge {
 public:
  explicit PlacementJudge(std::shared_ptr<const Config> config)
      : config_(std::move(config)), info_(&hashing::algorithm_called(name_of(config_->options.algorithm))) {}

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return claim_infos(); }
  [[nodiscard]] bool concerns(const Step& step) const override {
    if (step.after.get<OperatorFace>() != nullptr) return true;
    return step.node == config_->directory && (step.face_changed || step.kind == EventKind::start);
  }
  void judge(const Step& step, Verdicts& verdicts) override;
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<PlacementJudge>(*this); }

 private:
  /// What is looked at in one event.
  struct Moment {
    const Step& step;
    Verdicts& verdicts;
    const Directory& directory;
    const std::vector<NodeOf>& members;
    const std::optional<Change>& change;  ///< what this event has changed
    template <class Evidence>
    void check(Claim claim, bool holds, Evidence&& evidence) const {
      verdicts.check(claim, holds, step.node, std::forward<Evidence>(evidence));
    }
    void reach(Claim claim, bool reached) const { verdicts.reach(claim, reached); }
  };

  /// Brings the members up to date. Returns what has changed them; nothing: no order was carried out.
  std::optional<Change> follow_orders(const Step& step, Verdicts& verdicts);
  void check_order(const Step& step, const Standing& next, Verdicts& verdicts) const;
  [[nodiscard]] Change carry_out(const Message& command, std::vector<NodeOf>& members) const;
  void check_operator(const Step& step, Verdicts& verdicts);
  void judge_owners(const Moment& moment) const;
  void judge_ring(const Moment& moment, const hashing::Ring& ring) const;
  void judge_moves(const Moment& moment) const;
  void judge_unmoved(const Moment& moment) const;
  void judge_order(const Moment& moment) const;
  void judge_replicas(const Moment& moment) const;
  /// The most keys that chance lets a member have; nothing: no bound is known, or there is nothing to share.
  /// For a property that the scenario names, an algorithm without a known bound is held to that of random placement.
  [[nodiscard]] std::optional<double> most_keys(const NodeOf& member, std::span<const NodeOf> members,
                                                bool is_named) const;
  void judge_balance(const Moment& moment) const;
  void judge_cap(const Moment& moment) const;

  std::shared_ptr<const Config> config_;
  const hashing::AlgorithmInfo* info_;
  Ghost ghost_;
  std::map<NodeId, Message> unapplied_;  // the latest command of each operator, until the directory applies it
};

void PlacementJudge::check_operator(const Step& step, Verdicts& verdicts) {
  if (step.kind == EventKind::arrival) unapplied_[step.node] = step.inputs.operation->command;
  for (const Effect& effect : step.effects)
    if (const auto* finish = std::get_if<Finish>(&effect); finish != nullptr && finish->outcome == Outcome::ok)
      verdicts.check(Claim::commands_applied, !unapplied_.contains(step.node), step.node, [&] {
        return fmt::format("`{}` succeeded at {}, but the directory has not applied it",
                           hashing::command_text(unapplied_.at(step.node)), step.world.name(step.node));
      });
}

void PlacementJudge::judge(const Step& step, Verdicts& verdicts) {
  if (step.node != config_->directory) return check_operator(step, verdicts);
  const auto* directory = step.process.as<Directory>();
  if (directory == nullptr || directory->state.epoch == 0) return;
  const std::size_t orders = ghost_.standings.size();
  const std::optional<Change> change = follow_orders(step, verdicts);
  const Moment moment{step, verdicts, *directory, ghost_.standings.back().members, change};
  for (const Claim claim : {Claim::past_the_last_point, Claim::tie, Claim::overflow}) moment.reach(claim, false);
  judge_owners(moment);
  if (directory->bounded() != nullptr)
    judge_cap(moment);
  else
    judge_balance(moment);
  if (const auto* ring = directory->placement().as<hashing::Ring>()) judge_ring(moment, *ring);
  if (change)
    judge_moves(moment);
  else if (orders == ghost_.standings.size())
    judge_unmoved(moment);
  judge_order(moment);
  judge_replicas(moment);
  ghost_.owners = directory->state.owners;
}

std::optional<Change> PlacementJudge::follow_orders(const Step& step, Verdicts& verdicts) {
  std::vector<Standing>& standings = ghost_.standings;
  if (step.kind == EventKind::start) {
    Lsn durable = step.world.truly_durable(step.node);
    for (const Effect& effect : step.effects)
      if (const auto* append = std::get_if<Append>(&effect)) durable = std::min(durable, append->lsn - 1);
    // A crash takes back the orders that were not on disk yet, and the operator gives them again. Without any record
    // the directory begins anew, under another seed.
    while (!standings.empty() && standings.back().since > durable) standings.pop_back();
    if (durable == Lsn{}) ghost_ = {};
  }
  if (standings.empty()) {
    standings.emplace_back();
    for (const NodeId node : config_->servers) standings.back().members.push_back({node, config_->weights[node.value]});
  }
  const Order* order = step.kind == EventKind::deliver ? step.message->as<Order>() : nullptr;
  if (order == nullptr) return std::nullopt;
  for (const Effect& effect : step.effects)
    if (const auto* append = std::get_if<Append>(&effect)) {
      std::erase_if(unapplied_,
                    [&](const auto& each) { return each.first == step.from && each.second == order->command; });
      Standing next{append->lsn, standings.back().members, {step.from, order->number}};
      check_order(step, next, verdicts);
      const Change change = carry_out(order->command, next.members);
      standings.push_back(std::move(next));
      return change;
    }
  return std::nullopt;
}

void PlacementJudge::check_order(const Step& step, const Standing& next, Verdicts& verdicts) const {
  const bool is_repeated = std::ranges::contains(ghost_.standings, next.order, &Standing::order);
  const bool is_early = std::ranges::any_of(step.effects, [&](const Effect& effect) {
    const auto* send = std::get_if<Send>(&effect);
    return send != nullptr && send->message.as<Carried>() != nullptr && send->after < next.since;
  });
  verdicts.check(Claim::commands_applied, !is_repeated && !is_early, step.node, [&] {
    return cited(step.world, "`{}` of {} is {}", hashing::command_text(step.message->as<Order>()->command), step.from,
                 is_repeated ? "applied a second time" : "acknowledged before it is on disk");
  });
}

Change PlacementJudge::carry_out(const Message& command, std::vector<NodeOf>& members) const {
  const auto* join = command.as<hashing::Join>();
  const auto* leave = command.as<hashing::Leave>();
  const auto* reweigh = command.as<hashing::Reweigh>();
  Change change;
  change.kind = join != nullptr ? Change::Kind::join : leave != nullptr ? Change::Kind::leave : Change::Kind::weight;
  change.node = config_->node_called(join != nullptr ? join->node : leave != nullptr ? leave->node : reweigh->node);
  const auto member =
      std::find_if(members.begin(), members.end(), [&](const NodeOf& each) { return each.node == change.node; });
  if (member != members.end()) change.before = member->weight;
  if (join != nullptr) change.after = config_->weights[change.node.value];
  if (reweigh != nullptr) change.after = reweigh->weight;
  if (member != members.end() && leave != nullptr)
    members.erase(member);
  else if (member != members.end())
    member->weight = change.after;
  else if (join != nullptr)
    members.push_back({change.node, change.after});
  return change;
}

void PlacementJudge::judge_owners(const Moment& moment) const {
  std::vector<bool> is_member(config_->names.size());
  for (const NodeOf& each : moment.members) is_member[each.node.value] = true;
  const std::vector<NodeId>& owners = *moment.directory.state.owners;
  for (std::uint32_t i = 0; i < owners.size(); ++i) {
    const bool member = owners[i] != no_node && is_member[owners[i].value];
    moment.check(Claim::owners_are_members, member, [&] {
      return cited(moment.step.world, "{} belongs to {}, which is not a member", CitedKey{config_->key(i)}, owners[i]);
    });
  }
}

void PlacementJudge::judge_ring(const Moment& moment, const hashing::Ring& ring) const {
  const Options& options = config_->options;
  // The definition, by other means: all points in one sorted list, and a search in it.
  Points points;
  points.reserve(ring.points().size());
  for (const NodeOf& member : moment.members) {
    const std::string& name = config_->names[member.node.value];
    const std::uint64_t count = points_of(options, member);
    std::string text = name + '-';
    for (std::uint64_t i = 0; i < count; ++i) {
      text.resize(name.size() + 1);
      text += fmt::format_int(i).c_str();
      points.emplace_back(hashing::circle_hash(options.hash, moment.directory.state.seed, text), name);
    }
  }
  std::sort(points.begin(), points.end());
  const std::vector<NodeId> nodes = config_->nodes_by_slot(ring.members());
  std::vector<std::uint64_t> counts(config_->names.size());
  for (const hashing::RingPoint& point : ring.points())
    if (ring.members().holds(point.slot)) ++counts[nodes[point.slot].value];
  for (const NodeOf& member : moment.members) {
    const std::string& name = config_->names[member.node.value];
    const std::uint64_t has = counts[member.node.value];
    moment.check(Claim::weights, has == points_of(options, member), [&] {
      return fmt::format("{} has {} points, expected {} for its weight of {} and {} vnodes", name, has,
                         points_of(options, member), static_cast<double>(billionths(member)) / 1e9, options.vnodes);
    });
  }
  bool tie = false;
  for (std::size_t i = 1; i < points.size(); ++i)
    tie = tie || (points[i].first == points[i - 1].first && points[i].second != points[i - 1].second);
  moment.reach(Claim::tie, tie);
  const auto owner = [&](std::uint64_t hash) {
    const auto at = first_at_or_after(points, hash);
    return at == points.end() ? points.front().second : at->second;
  };
  bool past = false;
  const auto look = [&](std::uint64_t hash, const auto& what) {  // what() is a CitedKey or a text
    const hashing::Slot slot = ring.lookup_hash(hash);
    const bool holds = ring.members().holds(slot);
    moment.check(Claim::first_point, holds && ring.members()[slot].name == owner(hash), [&] {
      return cited(moment.step.world, "{} belongs to {}, but the first point at or after it belongs to {}; {}", what(),
                   holds ? ring.members()[slot].name : "nobody", owner(hash), position_text(points, hash, ring));
    });
  };
  for (std::uint32_t i = 0; i < std::min(options.keys, keys_looked_up_max); ++i) {
    std::string key = config_->key(i);
    const std::uint64_t hash = hashing::circle_hash(options.hash, moment.directory.state.seed, key);
    past = past || hash > points.back().first;
    look(hash, [&] { return CitedKey{key}; });
  }
  moment.reach(Claim::past_the_last_point, past);
  // Where it is decided: at each point and just behind it.
  for (const auto& [hash, name] : points) {
    look(hash, [&, whose = &name] { return fmt::format("the position of a point of {}", *whose); });
    look(hash + 1, [&, whose = &name] { return fmt::format("the position just after a point of {}", *whose); });
  }
}

void PlacementJudge::judge_moves(const Moment& moment) const {
  const auto& change = moment.change;
  const auto weighs_one = [](Ratio weight) { return weight == Ratio{} || weight.parts_per_billion == 1'000'000'000; };
  const bool all_alike = weighs_one(change->before) && weighs_one(change->after) &&
                         std::all_of(moment.members.begin(), moment.members.end(),
                                     [&](const NodeOf& each) { return weighs_one(each.weight); });
  const bool promised =
      moment.directory.bounded() == nullptr &&
      (config_->options.algorithm == Algorithm::mod || (info_->monotone && (info_->monotone_by_weight || all_alike)));
  const bool checks_monotone = promised || moment.verdicts.is_named(Claim::monotone);
  const bool is_share_named = moment.verdicts.is_named(Claim::moved_share);
  if (!checks_monotone && !is_share_named) return;
  const std::vector<NodeId>& before = *ghost_.owners;
  const std::vector<NodeId>& after = *moment.directory.state.owners;
  const bool comes = change->after > change->before;
  const auto change_of = [&](NodeId node) {
    return node == change->node ? spec::weight_change(change->before, change->after) : spec::WeightChange::none;
  };
  std::uint64_t moved = 0;
  for (std::uint32_t i = 0; i < after.size(); ++i) {
    moved += before[i] == after[i] ? 0U : 1U;
    if (!checks_monotone) continue;
    const bool kept = before[i] == after[i] || spec::is_minimal_move(change_of(before[i]), change_of(after[i]));
    moment.check(Claim::monotone, kept, [&] {
      return cited(moment.step.world, "{} moves from {} to {} although only {} changed", CitedKey{config_->key(i)},
                   before[i], after[i], change->node);
    });
  }
  if (change->kind == Change::Kind::weight || !(promised || is_share_named)) return;
  // The node that came is a member now; the one that left was one.
  std::vector<NodeOf> members = moment.members;
  const NodeOf changed{change->node, comes ? change->after : change->before};
  if (!comes) members.push_back(changed);
  const auto most = most_keys(changed, members, is_share_named);
  if (!most) return;
  moment.check(Claim::moved_share, static_cast<double>(moved) <= *most, [&] {
    return cited(moment.step.world, "{} of {} keys move when {} {}, but the statistical bound is {:.0f}", moved,
                 after.size(), change->node, comes ? "joins" : "leaves", *most);
  });
}

/// A directory that was down finds every key where it was.
void PlacementJudge::judge_unmoved(const Moment& moment) const {
  const std::vector<NodeId>& before = *ghost_.owners;
  const std::vector<NodeId>& after = *moment.directory.state.owners;
  for (std::uint32_t i = 0; i < before.size(); ++i)
    moment.check(Claim::monotone, before[i] == after[i], [&] {
      return cited(moment.step.world, "{} moves from {} to {} although no node joined or left",
                   CitedKey{config_->key(i)}, before[i], after[i]);
    });
}

void PlacementJudge::judge_order(const Moment& moment) const {
  const bool is_checked = info_->order_independent || moment.verdicts.is_named(Claim::order_independent);
  if (!is_checked || moment.directory.bounded() != nullptr || ghost_.standings.size() < 2) return;
  std::vector<std::pair<NodeId, Ratio>> members;
  members.reserve(moment.members.size());
  for (const NodeOf& member : moment.members) members.emplace_back(member.node, member.weight);
  std::reverse(members.begin(), members.end());
  const hashing::AnyPlacement other = config_->make(members, moment.directory.state.seed);
  const std::vector<NodeId>& owners = *moment.directory.state.owners;
  const std::vector<NodeId> nodes = config_->nodes_by_slot(other.members());
  for (std::uint32_t i = 0; i < std::min(config_->options.keys, keys_looked_up_max); ++i) {
    const NodeId turned = nodes[other.lookup(config_->key(i))];
    moment.check(Claim::order_independent, turned == owners[i], [&] {
      return cited(moment.step.world, "{} belongs to {}, but to {} when the members are listed in a different order",
                   CitedKey{config_->key(i)}, owners[i], turned);
    });
  }
  const auto* ring = moment.directory.placement().as<hashing::Ring>();
  const auto* turned = other.as<hashing::Ring>();
  if (ring == nullptr || turned == nullptr) return;
  for (const hashing::RingPoint& point : ring->points()) {
    const hashing::Slot slot = ring->lookup_hash(point.hash);
    if (!ring->members().holds(slot)) continue;
    const std::string& one = ring->members()[slot].name;
    const std::string& another = turned->members()[turned->lookup_hash(point.hash)].name;
    moment.check(Claim::order_independent, one == another, [&] {
      return fmt::format(
          "a key that hashes exactly onto a ring point belongs to {}, but to {} when the members are listed in a "
          "different order",
          one, another);
    });
  }
}

void PlacementJudge::judge_replicas(const Moment& moment) const {
  const hashing::AnyPlacement& placement = moment.directory.placement();
  const hashing::Members& members = placement.members();
  std::map<std::pair<std::string_view, hashing::Slot>, std::size_t> zones;  // a node without a zone is its own
  std::vector<std::size_t> zone_of(members.slots());
  for (const hashing::Slot slot : members.live()) {
    const std::string& zone = members[slot].zone;
    zone_of[slot] = zones.try_emplace({zone, zone.empty() ? slot : 0}, zones.size()).first->second;
  }
  // A single copy would show nothing of the order in which replicas are chosen.
  std::vector<hashing::Slot> slots(config_->options.replicas > 1 ? config_->options.replicas : 3);
  const std::size_t wanted = std::min<std::size_t>(slots.size(), members.count());
  // For each node and zone, the last key that had a replica there.
  std::vector<std::optional<std::uint32_t>> last_on_node(members.slots());
  std::vector<std::optional<std::uint32_t>> last_in_zone(zones.size());
  constexpr std::uint32_t looked_at = 500;
  for (std::uint32_t i = 0; i < std::min(looked_at, config_->options.keys); ++i) {
    const std::string key = config_->key(i);
    const std::size_t found = placement.lookup(key, slots);
    std::size_t nodes_used = 0;
    std::size_t zones_used = 0;
    for (const hashing::Slot slot : std::span(slots).first(found)) {
      if (!members.holds(slot)) continue;
      if (std::exchange(last_on_node[slot], i) != i) ++nodes_used;
      if (std::exchange(last_in_zone[zone_of[slot]], i) != i) ++zones_used;
    }
    const bool owner_first = found > 0 && slots[0] == placement.lookup(key);
    moment.check(Claim::replicas_distinct,
                 nodes_used == wanted && zones_used == std::min(wanted, zones.size()) && owner_first, [&] {
                   return cited(moment.step.world, "{} has {} replicas on {} nodes in {} zones", CitedKey{key}, found,
                                nodes_used, zones_used);
                 });
  }
}

std::optional<double> PlacementJudge::most_keys(const NodeOf& member, std::span<const NodeOf> members,
                                                bool is_named) const {
  const Options& options = config_->options;
  // A hot key is one key, whatever its share of the requests.
  if ((options.hot_share.parts_per_billion > 0 && !is_named) || members.size() < 2) return std::nullopt;
  double weights = 0;
  for (const NodeOf& each : members) weights += static_cast<double>(each.weight.parts_per_billion);
  const double part = static_cast<double>(member.weight.parts_per_billion) / weights;
  const double fair = part * static_cast<double>(options.keys);
  const double risk = balance_risk / static_cast<double>(members.size());
  if (options.algorithm == Algorithm::ring) {
    const auto points = static_cast<std::uint32_t>(points_of(options, member));
    // As if all had as many points: a node of another weight is one of 1 / part alike.
    const auto alike = static_cast<std::uint32_t>(std::max(2.0, std::floor(1 / part + 0.5)));
    const double arcs = hashing::ring_share_limit(alike, points, balance_risk / 2) * std::max(1.0, 1 / part / alike);
    return hashing::load_limit(arcs * fair, risk / 2);
  }
  constexpr std::array even{Algorithm::jump,    Algorithm::anchor,     Algorithm::dx,
                            Algorithm::memento, Algorithm::rendezvous, Algorithm::rendezvous_weighted,
                            Algorithm::mod};
  if (!is_named && std::find(even.begin(), even.end(), options.algorithm) == even.end()) return std::nullopt;
  return hashing::load_limit(fair, risk);
}

void PlacementJudge::judge_balance(const Moment& moment) const {
  const Options& options = config_->options;
  const std::vector<NodeOf>& members = moment.members;
  std::map<NodeId, std::uint64_t> loads;
  double weights = 0;
  for (const NodeOf& member : members) {
    loads[member.node] = 0;
    weights += static_cast<double>(member.weight.parts_per_billion);
  }
  for (const NodeId owner : *moment.directory.state.owners) ++loads[owner];
  const auto keys = static_cast<double>(options.keys);
  double chi_square = 0;
  double fair_min = keys;
  std::optional<double> most;
  Ratio weight{};  // that `most` was computed for
  for (const NodeOf& member : members) {
    if (std::exchange(weight, member.weight) != member.weight)
      most = most_keys(member, members, moment.verdicts.is_named(Claim::balance));
    if (!most) return;
    const auto load = static_cast<double>(loads[member.node]);
    moment.check(Claim::balance, load <= *most, [&] {
      return cited(moment.step.world, "{} has {} of {} keys, but the statistical bound is {:.0f}", member.node, load,
                   keys, *most);
    });
    const double fair = spec::fair_load(options.keys, static_cast<double>(member.weight.parts_per_billion), weights);
    chi_square += (load - fair) * (load - fair) / fair;
    fair_min = std::min(fair_min, fair);
  }
  // The arcs of a ring are not chosen fairly; and with fewer keys a node the sum is not spread as its limit supposes.
  if (options.algorithm == Algorithm::ring || fair_min < 50) return;
  const auto nodes = static_cast<std::uint32_t>(members.size());
  const double limit = hashing::chi_square_limit(nodes - 1, 7.0);
  moment.check(Claim::balance, chi_square <= limit, [&] {
    return fmt::format(
        "the keys are spread unevenly: the chi-square statistic over {} nodes is {:.1f}, but the limit is {:.1f}",
        nodes, chi_square, limit);
  });
}

void PlacementJudge::judge_cap(const Moment& moment) const {
  const Options& options = config_->options;
  std::map<NodeId, std::uint64_t> loads;
  for (const NodeId owner : *moment.directory.state.owners) ++loads[owner];
  std::uint64_t weights = 0;
  for (const NodeOf& member : moment.members) weights += billionths(member);
  bool overflow = false;
  for (std::uint32_t i = 0; i < options.keys && !overflow; ++i) {
    const hashing::AnyPlacement& placement = moment.directory.placement();
    const std::string& first = placement.members()[placement.lookup(config_->key(i))].name;
    overflow = config_->node_called(first) != (*moment.directory.state.owners)[i];
  }
  moment.reach(Claim::overflow, overflow);
  for (const NodeOf& member : moment.members) {
    const std::uint64_t cap = hashing::load_cap(options.bounded_load, billionths(member), weights, options.keys);
    moment.check(Claim::cap, loads[member.node] <= cap, [&] {
      return cited(moment.step.world, "{} has {} of {} keys, but its capacity is {} with {} members", member.node,
                   loads[member.node], options.keys, cap, moment.members.size());
    });
  }
}

}  // namespace

std::unique_ptr<Judge> make_judge(std::shared_ptr<const Config> config) {
  return std::make_unique<PlacementJudge>(std::move(config));
}

}  // namespace orrery::placement
