// Two kinds of move are left out, since the state before them can do all that the state after them can: the loss of a
// message on a link without order, which may as well be late for ever, and a delivery that changes and sends nothing.
#include "sim/explore/expander.hpp"

#include <algorithm>
#include <utility>

#include "sim/world/pending_events.hpp"

namespace orrery::explore {
namespace {

using Kind = Move::Kind;

static_assert(BranchingPicks::most_ways <= choice_of(1, 0));

/// Of a situation: a message that arrives does the same whether a copy stays or not.
std::uint64_t key_of(SituationId situation, const Move& move) {
  const bool arrives = move.is_about_message();
  const std::uint64_t what = std::uint64_t{move.what} << 32U | (arrives ? 0 : move.which);
  const auto kind = static_cast<std::uint64_t>(arrives ? Kind::deliver : move.kind);
  return mix(std::uint64_t{situation} << 32U | move.node.value << 4U | kind, what);
}

bool only_loses_messages(const Move& move) { return move.kind == Kind::drop || move.kind == Kind::isolate; }

std::optional<Cost> cost_of(Kind kind) {
  switch (kind) {
    case Kind::crash:
      return Cost::crashes;
    case Kind::restart:
      return Cost::restarts;
    case Kind::wipe:
      return Cost::wipes;
    case Kind::duplicate:
      return Cost::duplicates;
    case Kind::drop:
      return Cost::drops;
    case Kind::isolate:
      return Cost::partitions;
    default:
      return std::nullopt;
  }
}

/// Hears what a move sends.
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

Expander::Expander(sim::World root, Budget budget, const Likeness& likeness, std::uint64_t memory)
    : budget_(std::move(budget)), likeness_(likeness), memory_(memory), root_(std::move(root)) {
  root_.set_choices(picks_);
  begin_anew();
  for (std::uint32_t i = 0; i < root_.node_count(); ++i)
    highest_rank_ = std::max(highest_rank_, situations_->local(0, {i}).rank + budget_.terms);
  root_digest_ = situations_->digest(0, levels_.front().state.letters);
}

void Expander::begin_anew() {
  situations_.emplace(root_, budget_, likeness_);
  mover_.emplace(*situations_, budget_, likeness_, *picks_);
  known_ = {};
  ranks_after_timer_ = {};
  outcomes_ = std::vector<Outcome>(1);  // the first is of moves that only lose messages
  sent_ = std::vector<LetterId>();
  picks_made_.assign(1, {});
  levels_.assign(1, {});
  levels_.front().world = root_;
  depth_ = 0;
  for (const sim::PendingEvent& event : root_.pending())
    if (event.kind == EventKind::deliver) post(levels_.front().state.letters, situations_->letter_of(event));
}

Expansion Expander::expand(const Paths& paths) {
  const std::uint64_t bytes = situations_->bytes() + known_.bytes() + outcomes_.capacity() * sizeof(Outcome) +
                              sent_.capacity() * sizeof(LetterId) + picks_made_.size() * 2 * sizeof(Level::state);
  if (bytes > memory_) begin_anew();
  Expansion expansion;
  events_ = 0;
  std::uint32_t path = 0;
  for (std::size_t at = 0; at < paths.size(); ++path) {
    const std::uint32_t kept = paths[at];
    const std::span<const Choice> choices = std::span(paths).subspan(at + 2, paths[at + 1]);
    at += 2 + choices.size();
    // The first path keeps nothing by its word, and most of the last expansion in fact.
    std::uint32_t same = 0;
    while (same < choices.size() && kept + same < depth_ && levels_[kept + same + 1].choice == choices[same]) ++same;
    depth_ = kept + same;
    for (const Choice choice : choices.subspan(same)) go_on(choice);
    expand_last(path, expansion);
  }
  expansion.events = events_;
  return expansion;
}

void Expander::go_on(Choice choice) {
  const std::uint32_t depth = depth_;
  if (levels_.size() == depth + 1) levels_.emplace_back();
  list_moves(levels_[depth].state);
  if (choice >> answer_bits >= moves_.size()) throw Unlike();
  const Move move = moves_[choice >> answer_bits];
  const std::uint32_t place = outcomes_of(move) + (choice & (choice_of(1, 0) - 1));
  Level& level = levels_[depth + 1];
  if (place >= outcomes_.size() || !apply(levels_[depth].state, move, outcomes_[place], level.state)) throw Unlike();
  level.choice = choice;
  level.move = move;
  level.picks = outcomes_[place].picks;
  level.world.reset();
  ++depth_;
}

void Expander::expand_last(std::uint32_t path, Expansion& expansion) {
  const State& state = levels_[depth_].state;
  list_moves(state);
  for (const Move& move : moves_) known_.expect(key_of(state.situation, move));
  for (std::uint32_t i = 0; i < moves_.size(); ++i) {
    const Move& move = moves_[i];
    if (move.kind == Kind::fire && is_too_much(state, move)) continue;
    const std::uint32_t first = outcomes_of(move);
    for (std::uint32_t place = first; place == first || !outcomes_[place - 1].last; ++place) {
      const Outcome& outcome = outcomes_[place];
      const bool idle = move.is_about_message() && !situations_->letter(move.what).ordered && !outcome.fails &&
                        outcome.situation == state.situation && outcome.sent_count == 0;
      if (idle || !apply(state, move, outcome, next_)) continue;
      expansion.successors.push_back({situations_->digest(next_.situation, next_.letters), next_.used, path,
                                      choice_of(i, place - first), situations_->look(next_.situation),
                                      outcome.fails ? 1U : 0U});
    }
  }
}

void Expander::list_moves(const State& state) {
  moves_.clear();
  list_message_moves(state);
  const std::span<const Move> own = situations_->moves(state.situation);
  moves_.insert(moves_.end(), own.begin(), own.end());
  for (NodeId node{0}; node.value < root_.node_count(); ++node.value) {
    const sim::NodeSetup& who = root_.setup().nodes[node.value];
    if (!who.server && who.group.empty()) continue;
    const bool up = situations_->local(state.situation, node).up;
    if (allows(state, up ? Cost::crashes : Cost::restarts)) moves_.push_back({up ? Kind::crash : Kind::restart, node});
    if (allows(state, Cost::wipes)) moves_.push_back({Kind::wipe, node});
    const auto is_cut = [&](LetterId id) {
      const Letter& letter = situations_->letter(id);
      return letter.ordered && (letter.link.to == node) != (letter.link.from == node);
    };
    if (allows(state, Cost::partitions) && std::ranges::any_of(state.letters, is_cut))
      moves_.push_back({Kind::isolate, node});
  }
}

void Expander::list_message_moves(const State& state) {
  std::uint32_t before = 0;  // letters of the same order
  for (std::size_t i = 0; i < state.letters.size(); ++i) {
    const LetterId id = state.letters[i];
    const Letter& letter = situations_->letter(id);
    before = i > 0 && situations_->letter(state.letters[i - 1]).order == letter.order ? before + 1 : 0;
    if (letter.ordered && allows(state, Cost::drops)) moves_.push_back({Kind::drop, letter.link.to, id, before});
    if (before > 0 || !situations_->local(state.situation, letter.link.to).up) continue;
    moves_.push_back({Kind::deliver, letter.link.to, id});
    if (!letter.ordered && allows(state, Cost::duplicates)) moves_.push_back({Kind::duplicate, letter.link.to, id});
  }
}

std::uint64_t Expander::timer_key(SituationId situation, const Move& fire) const {
  return std::uint64_t{situations_->local_id(situation, fire.node)} << 32U | fire.what;
}

bool Expander::is_too_much(const State& state, const Move& fire) const {
  if (!allows(state, Cost::timers) && root_.setup().system->rank_field.empty()) return true;
  const std::uint32_t rise = ranks_after_timer_.find(timer_key(state.situation, fire));
  if (rise == NumberTable::absent) return false;
  return rise == 0 ? !allows(state, Cost::timers)
                   : situations_->local(state.situation, fire.node).rank + rise > highest_rank_;
}

std::uint32_t Expander::outcomes_of(const Move& move) {
  if (only_loses_messages(move)) return 0;
  const SituationId situation = levels_[depth_].state.situation;
  const std::uint64_t key = key_of(situation, move);
  if (const std::uint32_t known = known_.find(key); known != NumberTable::absent) return known;
  const auto first = static_cast<std::uint32_t>(outcomes_.size());
  static_cast<void>(last_world());
  picks_->answer({});
  do {
    outcomes_.push_back(try_out(move));
    outcomes_.back().last = !picks_->advance();
  } while (!outcomes_.back().last);
  known_.add(key, first);
  // Without times and picks what a timer does is up to its node alone.
  const Outcome& outcome = outcomes_[first];
  if (move.kind == Kind::fire && likeness_.timeless && outcome.last && !outcome.fails &&
      ranks_after_timer_.find(timer_key(situation, move)) == NumberTable::absent) {
    const std::uint64_t before = situations_->local(situation, move.node).rank;
    const std::uint64_t after = std::max(before, situations_->local(outcome.situation, move.node).rank);
    ranks_after_timer_.add(timer_key(situation, move), static_cast<std::uint32_t>(after - before));
  }
  return first;
}

Expander::Outcome Expander::try_out(const Move& move) {
  Outcome outcome;
  outcome.situation = levels_[depth_].state.situation;
  outcome.sent = static_cast<std::uint32_t>(sent_.size());
  sim::World world = last_world();
  Sends sends(*situations_, sent_);
  world.watch(&sends);
  ++events_;
  bool crashed = false;
  try {
    mover_->take(world, move);
  } catch (const EnsureFailure&) {
    crashed = true;
  }
  outcome.fails = crashed || world.violation() != nullptr;
  std::uint64_t picked = 0;
  for (const BranchingPicks::Pick& pick : picks_->answered()) picked = mix(picked, pick.answer);
  if (!picks_->answered().empty()) {
    outcome.picks = static_cast<std::uint32_t>(picks_made_.size());
    picks_made_.push_back(picks_->answered());
  }
  if (!crashed)
    outcome.situation = situations_->after(world, outcome.situation, move, picked, sent_.size() == outcome.sent);
  const auto spent = [&](LetterId id) { return is_spent(outcome.situation, id); };
  sent_.erase(std::remove_if(sent_.begin() + outcome.sent, sent_.end(), spent), sent_.end());
  outcome.sent_count = static_cast<std::uint16_t>(sent_.size() - outcome.sent);
  return outcome;
}

bool Expander::apply(const State& before, const Move& move, const Outcome& outcome, State& after) const {
  after.situation = only_loses_messages(move) ? before.situation : outcome.situation;
  const Local& local = situations_->local(after.situation, move.node);
  std::optional<Cost> cost = cost_of(move.kind);
  if (move.kind == Kind::fire && local.rank <= situations_->local(before.situation, move.node).rank)
    cost = Cost::timers;
  if (local.rank > highest_rank_ || (cost && !allows(before, *cost))) return false;
  after.used = cost ? before.used.with_one_more(*cost) : before.used;

  const bool changed = &local != &situations_->local(before.situation, move.node);
  // Connections to a node that goes down break.
  const bool went_down = move.kind == Kind::wipe ? situations_->local(before.situation, move.node).up
                                                 : !local.up && situations_->local(before.situation, move.node).up;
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
    if (is_for_it && (letter.ordered ? went_down : changed && is_spent(after.situation, id))) continue;
    after.letters.push_back(id);
  }
  for (const LetterId id : std::span(sent_).subspan(outcome.sent, outcome.sent_count)) post(after.letters, id);
  return true;
}

bool Expander::is_spent(SituationId situation, LetterId id) const {
  const Letter& letter = situations_->letter(id);
  const Process* const receiver = situations_->local(situation, letter.link.to).process.get();
  return receiver != nullptr && !letter.ordered && likeness_.facts->spent(*receiver, letter.message);
}

void Expander::post(std::vector<LetterId>& letters, LetterId letter) const {
  const auto order_of = [this](LetterId id) { return situations_->letter(id).order; };
  letters.insert(std::ranges::upper_bound(letters, order_of(letter), std::less<>(), order_of), letter);
}

const sim::World& Expander::last_world() {
  std::uint32_t depth = depth_;
  while (!levels_[depth].world) --depth;
  for (++depth; depth <= depth_; ++depth) {
    Level& level = levels_[depth];
    level.world.emplace(*levels_[depth - 1].world);
    picks_->answer(picks_made_[level.picks]);
    mover_->take(*level.world, level.move);
    ++events_;
  }
  return *levels_[depth_].world;
}

std::vector<Act> Expander::acts_of(std::span<const Choice> path) {
  depth_ = 0;
  for (const Choice choice : path) go_on(choice);
  std::vector<Act> acts;
  sim::World world = root_;
  try {
    for (std::uint32_t depth = 1; depth <= depth_; ++depth) {
      picks_->answer(picks_made_[levels_[depth].picks]);
      mover_->take(world, levels_[depth].move, &acts);
    }
  } catch (const EnsureFailure&) {  // of the last move: whoever runs the acts sees it too
  }
  depth_ = 0;
  return acts;
}

}  // namespace orrery::explore
