// Two kinds of move are skipped, because the state before them can do everything that the state after them can: losing
// a message on an unordered link (it may as well be delayed forever), and a delivery that sends nothing and
// changes neither a node nor a checker.
//
// A third kind is pruned by sleep sets. Let state t be reached from s by move a, and let b be a move of s that is
// listed before a and commutes with it. A state u that subsumes s·b was found before t, so breadth-first search expands
// it before t. By induction over that order, u·a, which subsumes t·b, is known when t is expanded. So b leads from t to
// nothing new: with or without it, the search finds the same states by the same paths. The move is still checked.
#include "sim/explore/expander.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "sim/explore/independence.hpp"
#include "sim/world/pending_events.hpp"

namespace orrery::explore {
namespace {

using Kind = Move::Kind;

static_assert(BranchingPicks::most_ways <= choice_of(1, 0));

constexpr std::uint64_t most_kept = 512;          // a world that has left the CPU caches is no faster than a replay
constexpr std::uint64_t bytes_of_world = 16'384;  // approximate, excluding shared data

bool only_loses_messages(const Move& move) { return move.kind == Kind::drop || move.kind == Kind::isolate; }

/// Records the messages that a move sends.
class Sends final : public sim::Observer {
 public:
  Sends(Situations& situations, std::vector<LetterId>& into) : situations_(situations), into_(into) {}
  void on_send(const sim::World&, sim::SendId send, sim::Link link, const Message& message,
               sim::SendId copy_of) override {
    if (send == copy_of)
      into_.push_back(situations_.letter_of({{}, {}, EventKind::deliver, link.to, link.from, 0, &message}));
  }

 private:
  Situations& situations_;
  std::vector<LetterId>& into_;
};

}  // namespace

Expander::Expander(sim::World root, Budget budget, const StateEquivalence& equivalence, std::uint64_t memory,
                   Reduction reduction)
    : budget_(std::move(budget)),
      equivalence_(equivalence),
      memory_(memory - memory / 4),
      reduction_(reduction),
      kept_(std::clamp<std::uint64_t>(memory / 4 / bytes_of_world, 1, most_kept)) {
  root.set_choices(picks_);
  root_ = std::make_shared<const sim::World>(std::move(root));
  learn_from(*root_);
  learned_.any_checked |= root_->director() != nullptr;
  begin_anew();
  const bool has_faults = std::ranges::any_of(std::array{Cost::crashes, Cost::restarts, Cost::wipes, Cost::partitions},
                                              [&](Cost cost) { return budget_.most.of(cost) > 0; });
  for (NodeId node{0}; node.value < root_->node_count(); ++node.value) {
    highest_rank_ = std::max(highest_rank_, situations_->local(0, node).rank + budget_.terms);
    if (has_faults && can_fail(root_->setup(), node)) crashable_.push_back(node);
  }
  root_digest_ = situations_->digest(0, levels_.front().state.letters);
}

void Expander::learn_from(const sim::World& world) {
  learned_.note_operations(world.counters().operations.succeeded - root_->counters().operations.succeeded);
  if (learned_.any_checked && (watched_ & ~learned_.checked).none()) return;
  const std::vector<sim::ClaimReport> claims = world.claims();
  for (std::size_t i = 0; i < claims.size(); ++i) {
    if (claims[i].info.kind > ClaimKind::step || claims[i].ignored || claims[i].checks == 0) continue;
    learned_.any_checked = true;
    if (i < learned_.checked.size()) learned_.checked.set(i);
  }
}

void Expander::begin_anew() {
  situations_.emplace(*root_, budget_, equivalence_);
  mover_.emplace(*situations_, budget_, equivalence_, *picks_);
  known_ = {};
  local_moves_.emplace(*situations_, *root_, equivalence_);
  ranks_after_timer_ = {};
  picks_made_.assign(1, {});
  picks_by_hash_ = {};
  levels_.assign(1, {});
  levels_.front().world = root_;
  depth_ = 0;
  for (const sim::PendingEvent& event : root_->pending())
    if (event.kind == EventKind::deliver) post(levels_.front().state.letters, situations_->letter_of(event));
}

Expansion Expander::expand(const Paths& paths) {
  if (situations_->bytes() + known_.bytes() + local_moves_->bytes() + picks_made_.size() * 2 * sizeof(State) > memory_)
    begin_anew();
  Expansion expansion;
  events_ = 0;
  std::uint32_t path = 0;
  for (std::size_t at = 0; at < paths.size(); ++path) {
    const std::uint32_t kept = paths[at];
    const std::span<const Choice> choices = std::span(paths).subspan(at + 2, paths[at + 1]);
    at += 2 + choices.size();
    // The first path declares no shared prefix, but in practice shares most of the previous expansion's path.
    std::uint32_t same = 0;
    while (same < choices.size() && kept + same < depth_ && levels_[kept + same + 1].choice == choices[same]) ++same;
    depth_ = kept + same;
    for (const Choice choice : choices.subspan(same)) go_on(choice);
    expand_last(path, expansion);
  }
  expansion.events = events_;
  expansion.checkers.add(learned_);
  expansion.checkers.sampled = picks_->sampled();
  expansion.checkers.any_opaque = situations_->has_opaque_checker();
  return expansion;
}

void Expander::go_on(Choice choice) {
  if (levels_.size() == depth_ + 1) levels_.emplace_back();
  Level& before = levels_[depth_];
  Level& level = levels_[depth_ + 1];
  const std::uint32_t move = choice >> answer_bits;
  const std::uint32_t way = choice - choice_of(move, 0);
  if (move >= moves_of(before).size()) throw Unlike();
  const std::span<const Outcome> outcomes = outcomes_of(move);
  if (way >= outcomes.size() || !allows(before.state, before.moves[move], outcomes[way])) throw Unlike();
  level.path = mix(before.path, choice);
  level.choice = choice;
  level.move = before.moves[move];
  level.outcome = outcomes[way];
  level.world.reset();
  level.listed = false;
  apply(before.state, level.move, level.outcome, level.state);
  ++depth_;
}

void Expander::expand_last(std::uint32_t path, Expansion& expansion) {
  const State& state = levels_[depth_].state;
  const std::span<const Move> all = moves_of(levels_[depth_]);
  if (exchange_ != nullptr && !known_.has_any(state.situation))
    for (const Move& move : all) exchange_->expect(exchange_key(state.situation, move));
  bool can_deliver = false;  // a message that has an effect; messages are listed first
  for (std::uint32_t i = 0; i < all.size(); ++i) {
    const Move& move = all[i];
    if (is_too_much(state, move) || (move.kind == Kind::wait && can_deliver)) continue;
    const std::span<const Outcome> outcomes = outcomes_of(i);
    for (std::uint32_t way = 0; way < outcomes.size(); ++way) {
      const Outcome& outcome = outcomes[way];
      can_deliver = can_deliver || (move.kind == Kind::deliver && !outcome.idle);
      if (outcome.idle || !allows(state, move, outcome)) continue;
      expansion.checkers.count_transition(state.used, cost_of(move.kind, outcome.raises_rank));
      if (is_asleep(move, outcome)) {
        ++expansion.left_out;
        continue;
      }
      apply(state, move, outcome, next_);
      expansion.successors.push_back({situations_->digest(next_.situation, next_.letters), next_.used, path,
                                      choice_of(i, way), outcome.look, outcome.fails ? 1U : 0U});
    }
  }
}

bool Expander::is_asleep(const Move& move, const Outcome& outcome) const {
  if (reduction_ == Reduction::none || depth_ == 0) return false;
  const Level& last = levels_[depth_];
  if (only_loses_messages(move) || only_loses_messages(last.move)) return false;
  const Level& before = levels_[depth_ - 1];
  const auto earlier = std::span(before.moves).first(last.choice >> answer_bits);
  return move.node != last.move.node && std::ranges::find(earlier, move) != earlier.end() &&
         commute(known_, *situations_, before.state.situation, {last.move.node, last.outcome}, {move.node, outcome});
}

std::span<const Move> Expander::moves_of(Level& level) const {
  if (std::exchange(level.listed, true)) return level.moves;
  level.moves.clear();
  list_message_moves(level.state, level.moves);
  for (const Move& move : situations_->moves(level.state.situation)) level.moves.push_back(move);
  list_faults(level.state, level.moves);
  if (budget_.finds_deadlocks && may_be_deadlocked(level.state)) level.moves.push_back({Kind::wait, NodeId{0}});
  return level.moves;
}

void Expander::list_message_moves(const State& state, std::vector<Move>& moves) const {
  std::uint32_t before = 0;  // letters of the same order
  for (std::size_t i = 0; i < state.letters.size(); ++i) {
    const LetterId id = state.letters[i];
    const Letter& letter = situations_->letter(id);
    before = i > 0 && situations_->letter(state.letters[i - 1]).order == letter.order ? before + 1 : 0;
    if (letter.ordered && allows(state, Cost::drops)) moves.push_back({Kind::drop, letter.link.to, id, before});
    if (before > 0 || !situations_->is_up(state.situation, letter.link.to)) continue;
    moves.push_back({Kind::deliver, letter.link.to, id});
    if (!letter.ordered && allows(state, Cost::duplicates)) moves.push_back({Kind::duplicate, letter.link.to, id});
  }
}

void Expander::list_faults(const State& state, std::vector<Move>& moves) const {
  const auto is_down = [&](NodeId node) { return !situations_->is_up(state.situation, node); };
  const std::optional<std::uint32_t> max_down = root_->setup().parts.max_down;
  const bool has_room = !max_down || std::cmp_less(std::ranges::count_if(crashable_, is_down), *max_down);
  for (const NodeId node : crashable_) {
    if (!is_down(node) && has_room && allows(state, Cost::crashes)) moves.push_back({Kind::crash, node});
    if (is_down(node) && root_->may_restart(node) && allows(state, Cost::restarts))
      moves.push_back({Kind::restart, node});
    if (allows(state, Cost::wipes)) moves.push_back({Kind::wipe, node});
    const auto is_cut = [&](LetterId id) {
      const Letter& letter = situations_->letter(id);
      return letter.ordered && (letter.link.to == node) != (letter.link.from == node);
    };
    if (allows(state, Cost::partitions) && std::ranges::any_of(state.letters, is_cut))
      moves.push_back({Kind::isolate, node});
  }
}

bool Expander::may_be_deadlocked(const State& state) const {
  return situations_->moves(state.situation).empty() && std::ranges::all_of(crashable_, [&](NodeId node) {
           return situations_->is_up(state.situation, node) || !root_->may_restart(node);
         });
}

std::uint64_t Expander::timer_key(SituationId situation, const Move& fire) const {
  return std::uint64_t{situations_->local_id(situation, fire.node)} << 32U | fire.what;
}

bool Expander::is_too_much(const State& state, const Move& move) const {
  if (move.kind != Kind::fire) return false;
  if (!allows(state, Cost::timers) && root_->setup().system->rank_field.empty()) return true;
  const std::uint32_t rise = ranks_after_timer_.find(timer_key(state.situation, move));
  if (rise == NumberTable::absent) return false;
  return rise == 0 ? !allows(state, Cost::timers)
                   : situations_->local(state.situation, move.node).rank + rise > highest_rank_;
}

bool Expander::allows(const State& state, const Move& move, const Outcome& outcome) const {
  const std::optional<Cost> cost = cost_of(move.kind, outcome.raises_rank);
  return !outcome.too_high && (!cost || allows(state, *cost));
}

std::span<const Outcome> Expander::outcomes_of(std::uint32_t move) {
  const Level& level = levels_[depth_];
  const SituationId situation = level.state.situation;
  if (only_loses_messages(level.moves[move])) {
    tried_.assign(1, {.situation = situation, .look = situations_->look(situation)});
    return tried_;
  }
  const std::span<const Outcome> known = known_.find(situation, KnownMoves::key_of(level.moves[move]));
  if (!known.empty()) return known;
  if (const std::optional<Outcome> predicted = local_moves_->predict(situation, level.moves[move])) {
    tried_.assign(1, *predicted);
    return tried_;
  }
  if (exchange_ == nullptr || !adopt_tried(level.moves[move])) try_out(move);
  if (!local_moves_->learn(situation, level.moves[move], tried_)) cache_tried(level.moves[move]);
  return tried_;
}

void Expander::try_out(std::uint32_t move) {
  const Move& tried = levels_[depth_].moves[move];
  static_cast<void>(last_world());
  picks_->answer({});
  tried_.clear();
  do {
    tried_.push_back(try_once(tried, choice_of(move, static_cast<std::uint32_t>(tried_.size()))));
  } while (picks_->advance());
  if (exchange_ != nullptr) publish_tried(tried);
}

void Expander::cache_tried(const Move& move) {
  const Level& level = levels_[depth_];
  const SituationId situation = level.state.situation;
  for (Outcome& each : tried_) each.ways = static_cast<std::uint16_t>(tried_.size());
  constexpr std::size_t most_room = 8;
  known_.add(situation, tried_, std::min(level.moves.size(), most_room));
  // Without time and random choices, a timer's effect depends only on its node.
  const Outcome& outcome = tried_.front();
  if (move.kind == Kind::fire && equivalence_.timeless && outcome.ways == 1 && !outcome.fails &&
      ranks_after_timer_.find(timer_key(situation, move)) == NumberTable::absent) {
    const std::uint64_t before = situations_->local(situation, move.node).rank;
    const std::uint64_t after = std::max(before, situations_->local(outcome.situation, move.node).rank);
    ranks_after_timer_.add(timer_key(situation, move), static_cast<std::uint32_t>(after - before));
  }
}

Outcome Expander::try_once(const Move& move, Choice choice) {
  const Level& level = levels_[depth_];
  const SituationId before = level.state.situation;
  sim::World world = *level.world;
  sent_.clear();
  Sends sends(*situations_, sent_);
  world.watch(&sends);
  ++events_;
  bool crashed = false;
  const sim::MilestoneMark milestones;
  try {
    mover_->take(world, move);
  } catch (const EnsureFailure&) {
    if (sim::is_at_fatal_milestone()) throw fatal_run(move, milestones);
    crashed = true;
  }
  std::uint64_t picked = 0;
  for (const BranchingPicks::Pick& pick : picks_->answered()) picked = mix(picked, pick.answer);
  const std::uint64_t seen = situations_->count();
  const SituationId after = crashed ? before : situations_->after(*level.world, world, before, move, picked);
  learn_from(world);
  std::erase_if(sent_, [&](LetterId id) {
    return situations_->is_spent(situations_->local_id(after, situations_->letter(id).link.to), id);
  });
  const Outcome outcome =
      outcome_of(move, after, number_of_picks(picks_->answered()), crashed || world.violation() != nullptr);
  if (after >= seen && !outcome.fails && allows(level.state, move, outcome)) keep(world, after, choice);
  return outcome;
}

std::uint32_t Expander::number_of_picks(const BranchingPicks::Picks& picks) {
  if (picks.empty()) return 0;
  std::uint64_t hash = 0;
  for (const BranchingPicks::Pick& pick : picks)
    hash = mix(mix(mix(hash, pick.node), name_hash(pick.site)),
               mix(pick.repetition, std::uint64_t{pick.count} << 32U | pick.answer));
  if (picks_by_hash_.find(hash) == NumberTable::absent) {
    picks_by_hash_.add(hash, static_cast<std::uint32_t>(picks_made_.size()));
    picks_made_.push_back({hash, picks});
  }
  return picks_by_hash_.find(hash);
}

Outcome Expander::outcome_of(const Move& move, SituationId after, std::uint32_t picks, bool fails) {
  const SituationId before = levels_[depth_].state.situation;
  const Local& was = situations_->local(before, move.node);
  const Local& is = situations_->local(after, move.node);
  return {.move = KnownMoves::key_of(move),
          .situation = after,
          .local = situations_->local_id(after, move.node),
          .look = situations_->look(after),
          .sent = known_.number_of(sent_),
          .picks = picks,
          .fails = fails,
          .idle = !fails && (move.kind == Kind::wait || (move.is_about_message() && after == before &&
                                                         !situations_->letter(move.what).ordered && sent_.empty())),
          .changes = &was != &is,
          .goes_down = was.up && (!is.up || move.kind == Kind::wipe),
          .raises_rank = is.rank > was.rank,
          .too_high = is.rank > highest_rank_};
}

/// In breadth-first order, a level may have more new situations than fit. Those that are expanded first are kept.
void Expander::keep(sim::World& world, SituationId situation, Choice choice) {
  Kept& kept = kept_[situation % kept_.size()];
  if (kept.world && (kept.depth == depth_ || kept.depth == depth_ + 1)) return;
  kept = {mix(levels_[depth_].path, choice), depth_ + 1, std::make_shared<const sim::World>(std::move(world))};
}

void Expander::apply(const State& before, const Move& move, const Outcome& outcome, State& after) {
  const std::optional<Cost> cost = cost_of(move.kind, outcome.raises_rank);
  after.situation = outcome.situation;
  after.used = cost ? before.used.with_one_more(*cost) : before.used;
  bool taken = move.kind != Kind::deliver;
  std::uint32_t ahead = 0;
  after.letters.clear();
  for (const LetterId id : before.letters) {
    const Letter& letter = situations_->letter(id);
    const bool is_for_it = letter.link.to == move.node;
    if (id == move.what && !std::exchange(taken, true)) continue;
    if (move.kind == Kind::drop && letter.order == situations_->letter(move.what).order && ahead++ >= move.which)
      continue;
    if (letter.ordered && move.kind == Kind::isolate && is_for_it != (letter.link.from == move.node)) continue;
    if (is_for_it && (letter.ordered ? outcome.goes_down : outcome.changes && situations_->is_spent(outcome.local, id)))
      continue;
    after.letters.push_back(id);
  }
  for (const LetterId id : known_.sent_by(outcome)) post(after.letters, id);
}

void Expander::post(std::vector<LetterId>& letters, LetterId letter) const {
  const std::uint64_t order = situations_->letter(letter).order;
  std::size_t place = letters.size();
  letters.push_back(letter);
  for (; place > 0 && situations_->letter(letters[place - 1]).order > order; --place)
    letters[place] = letters[place - 1];
  letters[place] = letter;
}

const sim::World& Expander::last_world() {
  std::uint32_t depth = depth_;
  for (; !levels_[depth].world; --depth) {
    Level& level = levels_[depth];
    Kept& kept = kept_[level.state.situation % kept_.size()];
    if (kept.path != level.path || !kept.world) continue;
    level.world = std::move(kept.world);
    break;
  }
  for (++depth; depth <= depth_; ++depth) {
    Level& level = levels_[depth];
    auto world = std::make_shared<sim::World>(*levels_[depth - 1].world);
    picks_->answer(picks_made_[level.outcome.picks].picks);
    mover_->take(*world, level.move);
    level.world = std::move(world);
    ++events_;
  }
  return *levels_[depth_].world;
}

void Expander::replay_path(sim::World& world, std::vector<Act>& acts) {
  for (std::uint32_t depth = 1; depth <= depth_; ++depth) {
    picks_->answer(picks_made_[levels_[depth].outcome.picks].picks);
    mover_->take(world, levels_[depth].move, &acts);
  }
}

FatalRun Expander::fatal_run(const Move& move, sim::MilestoneMark before) {
  BranchingPicks::Picks picks = picks_->answered();
  FatalRun run;
  sim::World world = *root_;
  replay_path(world, run.acts);
  picks_->answer(std::move(picks));
  before.rewind();
  try {
    mover_->take(world, move, &run.acts);
  } catch (const EnsureFailure&) {  // at the fatal milestone again
  }
  return run;
}

std::vector<Act> Expander::acts_of(std::span<const Choice> path) {
  depth_ = 0;
  for (const Choice choice : path) go_on(choice);
  std::vector<Act> acts;
  sim::World world = *root_;
  try {
    replay_path(world, acts);
  } catch (const EnsureFailure&) {  // from the last move; replaying the acts reproduces it
  }
  depth_ = 0;
  return acts;
}

}  // namespace orrery::explore
