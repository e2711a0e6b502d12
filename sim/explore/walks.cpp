// A walk advances a single World and keeps no visited set. Messages on one link share its priority, and arrive in any
// order that the link allows.
#include "sim/explore/walks.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <optional>
#include <utility>

#include "sim/world/pending_events.hpp"

namespace orrery::explore {
namespace {

/// The mean number of moves before a walk reassigns its priorities.
constexpr std::array<std::uint64_t, 3> moves_between_reshuffles{16, 128, 1'024};
constexpr std::array<std::uint64_t, 4> moves_between_delays{0, 1, 3, 10};
constexpr std::uint64_t ways_to_catch_up = 8;
constexpr std::uint32_t moves_to_catch_up = 10;
constexpr std::uint64_t bytes_of_letters = std::uint64_t{16} << 20U;  // above this size, they are discarded

/// Decides which move goes first. Usually one node falls behind all others, as if it were paused or partitioned, and
/// timers and clients wait for everything else that is in flight.
class Priorities {
 public:
  Priorities() = default;
  Priorities(std::uint64_t luck, NodeId behind)
      : luck_(luck),
        behind_(behind),
        lag_(lags.at(mix(luck, 0) % lags.size())),
        timers_wait_(mix(luck, 1) % 4 != 0),
        clients_wait_(mix(luck, 2) % 2 == 0) {}

  [[nodiscard]] NodeId behind() const { return behind_; }
  [[nodiscard]] bool holds_back(const Move& move, NodeId sender) const {
    if (move.node == behind_) return lag_ == Lag::paused || (lag_ == Lag::cut_off && move.is_about_message());
    return move.is_about_message() && sender == behind_ && (lag_ == Lag::cut_off || lag_ == Lag::unheard);
  }
  [[nodiscard]] std::uint64_t of(const Move& move, NodeId sender, std::uint64_t source) const {
    const bool waits = move.kind == Move::Kind::fire ? timers_wait_ : move.kind == Move::Kind::ask && clients_wait_;
    const std::uint64_t tier = holds_back(move, sender) ? 0 : waits ? 1 : 2;
    return tier << 62U | mix(luck_, source) >> 2U;
  }

 private:
  enum class Lag : std::uint8_t { none, paused, cut_off, unheard };
  static constexpr std::array lags{Lag::none, Lag::paused, Lag::paused, Lag::paused, Lag::cut_off, Lag::unheard};

  std::uint64_t luck_ = 0;
  NodeId behind_ = no_node;
  Lag lag_ = Lag::none;
  bool timers_wait_ = false;
  bool clients_wait_ = false;
};

}  // namespace

Walker::Walker(sim::World root, Budget budget, const StateEquivalence& equivalence, bool samples)
    : budget_(std::move(budget)), equivalence_(equivalence), samples_(samples), root_(std::move(root)) {
  root_.set_choices(picks_);
  for (std::uint32_t i = 0; i < root_.node_count(); ++i)
    highest_rank_ = std::max(highest_rank_, rank_of(root_, {i}) + budget_.terms);
}

Walk Walker::walk(std::uint64_t number, std::uint32_t most_moves, std::vector<Act>* acts) {
  if (!letters_ || letters_->bytes() > bytes_of_letters) {
    letters_.emplace(root_, budget_, StateEquivalence());
    mover_.emplace(*letters_, budget_, equivalence_, *picks_);
  }
  std::uint64_t luck = mix(number, root_.events());
  const std::uint64_t patience = moves_between_reshuffles.at(luck % moves_between_reshuffles.size());
  const bool minds_broadcasts = mix(luck, 0) % 3 == 0;
  Priorities priorities;
  bool has_caught_up = false;
  Place place{root_, {}, std::vector<bool>(budget_.asks.size())};
  walked_ = {};
  acts_ = acts;
  moves_between_delays_ = varies_timing_ ? moves_between_delays.at(mix(luck, 4) % moves_between_delays.size()) : 0;
  while (!walked_.fails && place.depth < most_moves) {
    luck = mix(luck, 1);
    list_offers(place);
    if (offers_.empty()) break;
    if (walked_.events == 0 || luck % patience == 0) {
      priorities = {luck, next_to_fall_behind(place, mix(luck, 2))};
      has_caught_up = false;
      if (walked_.fails) break;
      list_offers(place);
      if (offers_.empty() || place.depth == most_moves) break;
    } else if (minds_broadcasts && place.broadcaster != no_node && mix(luck, 3) % 4 == 0) {
      priorities = {luck, place.broadcaster};
      has_caught_up = false;
    }
    const Offer& highest = *std::ranges::max_element(offers_, std::less<>(), [&](const Offer& each) {
      return std::pair(priorities.of(each.move, each.event.from, each.source), mix(luck, each.event.argument));
    });
    if (priorities.holds_back(highest.move, highest.event.from) && !std::exchange(has_caught_up, true))
      catch_up(place, priorities.behind(), luck, std::min(most_moves, place.depth + moves_to_catch_up));
    else
      take(place, highest, luck);
  }
  walked_.digest = place.world.digest();
  walked_.checkers.sampled = picks_->sampled();
  return walked_;
}

NodeId Walker::next_to_fall_behind(Place& place, std::uint64_t luck) {
  const Offer* first = nullptr;
  for (const Offer& each : offers_)
    if (each.move.kind == Move::Kind::fire && (first == nullptr || sim::comes_before(each.event, first->event)))
      first = &each;
  if (first != nullptr && mix(luck, 0) % 2 == 0) {
    take(place, *first, luck);
    return first->move.node;
  }
  const Offer& any = offers_[luck % offers_.size()];
  return any.move.is_about_message() && mix(luck, 1) % 2 == 0 ? any.event.from : any.move.node;
}

void Walker::catch_up(const Place& from, NodeId node, std::uint64_t luck, std::uint32_t most_moves) {
  const std::size_t done = acts_ == nullptr ? 0 : acts_->size();
  for (std::uint64_t way = 0; way < ways_to_catch_up && !walked_.fails; ++way) {
    Place place = from;
    while (!walked_.fails && place.depth < most_moves) {
      luck = mix(luck, way);
      list_offers(place);
      std::erase_if(offers_, [&](const Offer& each) {
        return each.move.node != node ||
               (each.move.kind != Move::Kind::deliver && each.move.kind != Move::Kind::persist);
      });
      if (offers_.empty()) break;
      take(place, offers_[luck % offers_.size()], luck);
    }
    if (!walked_.fails && acts_ != nullptr) acts_->resize(done);
    if (place.depth <= from.depth + 1) return;  // there is no other order
  }
}

void Walker::list_offers(const Place& place) {
  offers_.clear();
  timers_.clear();
  const sim::World& world = place.world;
  world.for_each_pending([&](const sim::PendingEvent& event) {
    if (event.kind == EventKind::deliver) offer_message(place, event);
    if (event.kind == EventKind::durable) offer(place, {Move::Kind::persist, event.node});
    if (event.kind == EventKind::timer) timers_.push_back(event);
  });
  for (const sim::PendingEvent& timer : timers_)
    if (equivalence_.timeless || timers_before(timer, timers_) == 0)
      offer(place, {Move::Kind::fire, timer.node, static_cast<std::uint32_t>(timer.argument)}, timer);
  offer_asks(place);
  for (NodeId node{0}; node.value < world.node_count(); ++node.value) {
    if (!can_fail(world.setup(), node)) continue;
    if (world.may_crash(node)) offer(place, {Move::Kind::crash, node});
    if (!world.up(node) && world.may_restart(node)) offer(place, {Move::Kind::restart, node});
    offer(place, {Move::Kind::wipe, node});
  }
  if (budget_.finds_deadlocks && timers_.empty() && world.unmet_deadline() && sim::is_quiescent(world))
    offer(place, {Move::Kind::wait, NodeId{0}});
}

void Walker::offer_message(const Place& place, const sim::PendingEvent& delivery) {
  const sim::World& world = place.world;
  const bool ordered = world.network().link(delivery.from, delivery.node).ordered;
  if (ordered && !world.network().has_in_order({delivery.from, delivery.node}, delivery.argument)) return;
  if (ordered) offer(place, {Move::Kind::drop, delivery.node}, delivery);
  if (ordered && delivery.from != delivery.node) offer(place, {Move::Kind::isolate, delivery.node});
  if (!world.up(delivery.node)) return;
  offer(place, {Move::Kind::deliver, delivery.node}, delivery);
  if (!ordered) offer(place, {Move::Kind::duplicate, delivery.node}, delivery);
}

void Walker::offer_asks(const Place& place) {
  for (std::uint32_t i = 0; i < budget_.asks.size(); ++i) {
    const NodeId client = budget_.asks[i].client;
    bool is_next = !place.asked[i];
    for (std::uint32_t before = 0; before < i; ++before)
      is_next = is_next && (place.asked[before] || budget_.asks[before].client != client);
    if (!is_next || !place.world.up(client) || !place.world.node(client).outstanding.empty()) continue;
    if (!equivalence_.timeless)
      offer(place, {Move::Kind::ask, client, i, no_node.value});
    else
      for (const NodeId server : place.world.setup().system_setup.servers)
        offer(place, {Move::Kind::ask, client, i, server.value});
  }
}

void Walker::offer(const Place& place, Move move, const sim::PendingEvent& event) {
  const std::optional<Cost> cost = cost_of(move.kind, !root_.setup().system->rank_field.empty());
  if (cost && place.used.of(*cost) == budget_.most.of(*cost)) return;
  const std::uint64_t whom = std::uint64_t{move.node.value} << 4U | static_cast<std::uint64_t>(move.kind);
  const std::uint64_t what = move.is_about_message() ? event.from.value : std::uint64_t{move.what} << 32U | move.which;
  // Otherwise a timer that rearms itself would use up the whole budget.
  const std::uint64_t source = mix(whom, what) + (move.kind == Move::Kind::fire ? place.used.of(Cost::timers) : 0);
  if (std::ranges::find(place.refused, source) == place.refused.end()) offers_.push_back({move, event, source});
}

void Walker::take(Place& place, const Offer& chosen, std::uint64_t luck) {
  Move move = chosen.move;
  if (move.is_about_message()) {
    const sim::PendingEvent* delivery = &chosen.event;
    if (place.world.network().link(delivery->from, delivery->node).ordered)
      for (const Offer& each : offers_)
        if (each.source == chosen.source && sim::comes_before(each.event, *delivery)) delivery = &each.event;
    move.what = letters_->letter_of(*delivery);
  }
  // A timer's cost is known only after it fires. Other moves that exceed the term limit must be undone too.
  sim::World world = place.world;
  const std::size_t done = acts_ == nullptr ? 0 : acts_->size();
  picks_->answer_by(luck, samples_);
  const Duration at = move.kind == Move::Kind::wait ? Duration(0) : late_time(world, luck);
  world.skip_to(at);
  ++walked_.events;
  bool crashed = false;
  try {
    mover_->take(world, move, acts_);
  } catch (const EnsureFailure&) {
    crashed = true;
  }
  if (acts_ != nullptr && acts_->size() > done) (*acts_)[done].at = at;
  const std::uint64_t rank = rank_of(crashed ? place.world : world, move.node);
  const std::optional<Cost> cost =
      cost_of(move.kind, move.kind == Move::Kind::fire && rank > rank_of(place.world, move.node));
  const bool exceeds_budget = rank > highest_rank_ || (cost && place.used.of(*cost) == budget_.most.of(*cost));
  if (exceeds_budget && !sim::is_at_fatal_milestone()) {
    if (acts_ != nullptr) acts_->resize(done);
    place.refused.push_back(chosen.source);
    return;
  }
  ++walked_.moves;
  walked_.checkers.count_transition(place.used, cost);
  walked_.checkers.note_operations(world.counters().operations.succeeded - root_.counters().operations.succeeded);
  walked_.depth = std::max(walked_.depth, ++place.depth);
  walked_.fails = crashed || world.violation() != nullptr;
  place.broadcaster = world.counters().sent > place.world.counters().sent + 1 ? move.node : no_node;
  place.world = std::move(world);
  if (cost) place.used = place.used.with_one_more(*cost);
  if (move.kind == Move::Kind::ask) place.asked[move.what] = true;
}

/// A protocol's time scale is unknown, so a delay is a random part of the time that is left, halved up to 15 times.
Duration Walker::late_time(const sim::World& world, std::uint64_t seed) const {
  if (moves_between_delays_ == 0 || mix(seed, 5) % moves_between_delays_ != 0) return {};
  const std::int64_t left = (budget_.latest - world.now()) / std::chrono::microseconds(1);
  const std::int64_t longest = left >> (mix(seed, 6) % 2 == 0 ? mix(seed, 7) % 4 : mix(seed, 7) % 16);
  if (longest <= 0) return {};
  return world.now() + std::chrono::microseconds(1 + static_cast<std::int64_t>(mix(seed, 8) >> 1U) % longest);
}

std::uint64_t Walker::rank_of(const sim::World& world, NodeId node) const {
  return rank_in(world.node(node).face, root_.setup().system->rank_field);
}

}  // namespace orrery::explore
