// The Shrinker's removal passes. Each candidate runs in a fork of the World from just before the changed step.
#include "sim/shrink/shrinker.hpp"

#include <algorithm>
#include <bit>
#include <numeric>
#include <utility>

#include "sim/shrink/halving.hpp"

namespace orrery::sim {
namespace {

constexpr std::size_t few_moves = 250;  // the maximum number of saved worlds
constexpr std::size_t few_for_pairs = 60;
constexpr std::size_t few_for_triples = 16;
constexpr std::uint64_t events_per_fork = 8;  // what copying a world costs, in events

/// The set without the nodes in `gone`, renumbered to close the gaps.
NodeSet closed_up(NodeSet set, NodeSet gone) {
  NodeSet result = 0;
  std::uint32_t place = 0;
  for (std::uint32_t i = 0; i < most_nodes_in_set; ++i) {
    if (has(gone, {i})) continue;
    if (has(set, {i})) result |= only({place});
    ++place;
  }
  return result;
}

NodeSet renamed(NodeSet set, std::span<const std::uint32_t> place_of) {
  NodeSet result = 0;
  for (std::uint32_t i = 0; i < place_of.size(); ++i)
    if (has(set, {i})) result |= only({place_of[i]});
  return result;
}

/// The steps without some nodes. A step that involved only those nodes is removed.
std::vector<ReplayStep> without_nodes(std::span<const ReplayStep> steps, NodeSet gone, std::span<const NodeSet> acts) {
  std::vector<ReplayStep> kept;
  for (ReplayStep step : steps) {
    const NodeSet about = step.kind == ReplayStep::Kind::act ? acts[step.action] : step.nodes;
    if (step.kind != ReplayStep::Kind::run && (about & ~gone) == 0) continue;
    if (is_about_messages(step.kind) && (step.from & ~gone) == 0) continue;
    if (step.to != no_node && has(gone, step.to)) continue;
    step.nodes = closed_up(step.nodes, gone);
    step.from = closed_up(step.from, gone);
    if (step.to != no_node) step.to = {static_cast<std::uint32_t>(std::countr_zero(closed_up(only(step.to), gone)))};
    kept.push_back(std::move(step));
  }
  return kept;
}

/// The next time with this many significant digits.
Duration rounded_up(Duration time, int digits) {
  std::int64_t unit = 1;
  std::int64_t most = 1;
  for (int i = 0; i < digits; ++i) most *= 10;
  while (time.count() / unit >= most) unit *= 10;
  return Duration((time.count() + unit - 1) / unit * unit);
}

/// The operations and faults among the steps, followed by a `run` that lasts a little longer than the steps took.
std::vector<ReplayStep> as_run(std::span<const ReplayStep> steps, Duration took) {
  std::vector<ReplayStep> kept;
  for (const ReplayStep& step : steps)
    if (step.kind == ReplayStep::Kind::operation || step.kind == ReplayStep::Kind::crash ||
        step.kind == ReplayStep::Kind::restart || step.kind == ReplayStep::Kind::act)
      kept.push_back(step);
  ReplayStep& run = kept.emplace_back();
  run.kind = ReplayStep::Kind::run;
  run.span = rounded_up(took + Duration(1), 2);
  return kept;
}

}  // namespace

Shrinker::Shrinker(const StepReplayer& replayer, Trials& trials, Surroundings surroundings, ReplayCast cast,
                   std::vector<ReplayStep> steps, Failure failure, std::function<bool()> out_of_time, Luck luck)
    : replayer_(replayer),
      trials_(trials),
      surroundings_(std::move(surroundings)),
      cast_(std::move(cast)),
      steps_(std::move(steps)),
      failure_(std::move(failure)),
      out_of_time_(std::move(out_of_time)),
      luck_(luck),
      root_(world_of(cast_, luck_)) {}

bool Shrinker::reproduces() {
  if (!root_) return false;
  Replay all = replay(*root_, steps_);
  return all.fails && adopt(std::move(all.taken), all.events);
}

std::optional<World> Shrinker::world_of(const ReplayCast& cast, Luck luck) {
  std::optional<World> world;
  trials_.charge(events_per_load);
  if (trials_.run([&] { world = surroundings_.make_world(cast, luck); }) != nullptr) return std::nullopt;
  return world;
}

Replay Shrinker::replay(const World& world, std::span<const ReplayStep> steps) {
  Replay result;
  const std::string* const death = trials_.run([&] {
    World own = world;
    TrialMark mark(trials_.progress());
    if (!failure_.death.empty()) own.watch(&mark);
    result = replayer_.replay(own, steps, failure_, &trials_.progress());
  });
  // A step that is skipped costs time too.
  trials_.charge(events_per_fork + result.examined + result.events - std::min(result.events, world.events()));
  if (death == nullptr || *death != failure_.death) return result;
  World own = world;
  result = replayer_.replay_until(own, steps, trials_.progress().step);
  const std::uint64_t events = trials_.progress().events;
  result.events = std::max(result.events, events);
  return result;
}

bool Shrinker::adopt(std::vector<ReplayStep> steps, std::uint64_t events) {
  if (!surroundings_.is_meant(cast_, luck_, steps)) return false;
  steps_ = std::move(steps);
  events_ = events;
  prefixes_.clear();
  return true;
}

bool Shrinker::adopt(std::optional<World> root, ReplayCast cast, Luck luck, Replay replay) {
  if (!surroundings_.is_meant(cast, luck, replay.taken)) return false;
  root_ = std::move(root);
  cast_ = std::move(cast);
  luck_ = luck;
  steps_ = std::move(replay.taken);
  events_ = replay.events;
  prefixes_.clear();
  return true;
}

std::uint64_t Shrinker::score_of(std::span<const ReplayStep> steps, std::uint64_t events) const {
  const NodeSet everybody = (NodeSet{1} << cast_.nodes()) - 1;
  std::uint64_t words = 0;
  for (const ReplayStep& step : steps) {
    const auto count = [&](NodeSet set) {
      return set == everybody ? 1U : static_cast<std::uint64_t>(std::popcount(set));
    };
    words += 1 + count(step.nodes) + count(step.from);
    words += step.pattern != 0 && step.kind == ReplayStep::Kind::settle ? 1U : 0U;
    words += step.ordinal != 0 && step.matching > 1 ? 2U : 0U;
    words += step.lose != Lose::unsynced ? 1U : 0U;
    words += step.to != no_node ? 1U : 0U;
    words += luck_ == Luck::quiet && step.at != Duration(0) ? 2U : 0U;
  }
  return 4 * events + words;
}

void Shrinker::remember_prefixes() {
  if (prefixes_.size() == steps_.size()) return;
  prefixes_.assign(1, *root_);
  prefixes_.reserve(steps_.size());
  for (std::size_t i = 0; i + 1 < steps_.size(); ++i) {  // the last step is the one that fails
    prefixes_.push_back(prefixes_.back());
    ReplayStep step = steps_[i];
    (void)replayer_.take(prefixes_.back(), step);
  }
  trials_.charge(events_per_fork * steps_.size() + events_);
}

bool Shrinker::try_tail(std::size_t from, std::span<const ReplayStep> tail) {
  remember_prefixes();
  if (from >= prefixes_.size()) return false;  // nothing comes after the failure
  Replay rest = replay(prefixes_[from], tail);
  if (!rest.fails) return false;
  const std::size_t size = from + rest.taken.size();
  if (size > steps_.size()) return false;
  std::vector<ReplayStep> steps(steps_.begin(), steps_.begin() + static_cast<std::ptrdiff_t>(from));
  steps.insert(steps.end(), std::make_move_iterator(rest.taken.begin()), std::make_move_iterator(rest.taken.end()));
  if (size == steps_.size() && score_of(steps, rest.events) >= score()) return false;
  return adopt(std::move(steps), rest.events);
}

bool Shrinker::try_without(std::span<const std::size_t> left_out) {
  std::vector<ReplayStep> tail;
  for (std::size_t i = left_out.front(); i < steps_.size(); ++i)
    if (std::find(left_out.begin(), left_out.end(), i) == left_out.end()) tail.push_back(steps_[i]);
  return try_tail(left_out.front(), tail);
}

bool Shrinker::try_other(std::size_t index, const ReplayStep& step) {
  std::vector<ReplayStep> tail(steps_.begin() + static_cast<std::ptrdiff_t>(index), steps_.end());
  tail.front() = step;
  remember_prefixes();
  Replay rest = replay(prefixes_[index], tail);
  if (!rest.fails || index + rest.taken.size() > steps_.size()) return false;
  std::vector<ReplayStep> steps(steps_.begin(), steps_.begin() + static_cast<std::ptrdiff_t>(index));
  steps.insert(steps.end(), rest.taken.begin(), rest.taken.end());
  return adopt(std::move(steps), rest.events);
}

bool Shrinker::try_command(std::size_t index, const Message& command) {
  ReplayStep step = steps_[index];
  step.command = command;
  return try_other(index, step);
}

/// Works front to back, so that one world can advance over the steps that are kept.
void Shrinker::replace_chunks(bool by_runs, std::size_t enough) {
  World at = *root_;
  std::size_t reached = 0;
  const auto advance = [&](World& world, std::size_t from, std::size_t to) {
    const std::uint64_t events = world.events();
    for (; from < to; ++from) {
      ReplayStep step = steps_[from];
      (void)replayer_.take(world, step);
    }
    trials_.charge(world.events() - events);
  };
  Halving halving(steps_.size(), {.longest = steps_.size() / 2, .enough = enough, .repeats = !by_runs});
  while (const std::optional<Halving::Chunk> chunk = halving.chunk()) {
    if (out_of_time_() || (by_runs && chunk->end - chunk->begin < 2 && chunk->begin == 0)) return;
    if (chunk->begin < reached) at = *root_;
    advance(at, chunk->begin < reached ? 0 : reached, chunk->begin);
    reached = chunk->begin;
    std::vector<ReplayStep> instead;
    if (by_runs) {
      World after_chunk = at;
      advance(after_chunk, chunk->begin, std::min(chunk->end, steps_.size() - 1));  // the last step fails
      instead =
          as_run(std::span(steps_).subspan(chunk->begin, chunk->end - chunk->begin), after_chunk.now() - at.now());
      instead.insert(instead.end(), steps_.begin() + static_cast<std::ptrdiff_t>(chunk->end), steps_.end());
    }
    Replay rest = replay(at, by_runs ? std::span(instead) : std::span(steps_).subspan(chunk->end));
    if (rest.fails && chunk->begin + rest.taken.size() < steps_.size()) {
      std::vector<ReplayStep> steps(steps_.begin(), steps_.begin() + static_cast<std::ptrdiff_t>(chunk->begin));
      steps.insert(steps.end(), std::make_move_iterator(rest.taken.begin()), std::make_move_iterator(rest.taken.end()));
      if (adopt(std::move(steps), rest.events)) {
        halving.removed(steps_.size());
        continue;
      }
    }
    halving.kept();
  }
}

bool Shrinker::remove_singles(bool backwards) {
  const std::size_t before = steps_.size();
  Halving halving(before, {.longest = 1, .backwards = backwards, .repeats = true});
  for (std::optional<Halving::Chunk> chunk; (chunk = halving.chunk()) && !out_of_time_();)
    try_without(std::array{chunk->begin}) ? halving.removed(steps_.size()) : halving.kept();
  return steps_.size() < before;
}

/// Periodic work, such as heartbeats, takes many steps that one `run` can replace. It costs events, so lists that are
/// short already stay as they are.
bool Shrinker::merge_into_runs() {
  const std::size_t before = steps_.size();
  if (luck_ == Luck::quiet) replace_chunks(true, few_steps);
  return steps_.size() < before;
}

bool Shrinker::remove_groups() {
  const std::size_t before = steps_.size();
  for (std::size_t i = 0; i < steps_.size() && steps_.size() <= few_for_pairs; ++i)
    for (std::size_t j = i + 1; j < steps_.size() && !out_of_time_(); ++j) {
      if (try_without(std::array{i, j})) continue;
      for (std::size_t k = j + 1; k < steps_.size() && steps_.size() <= few_for_triples; ++k)
        if (try_without(std::array{i, j, k})) break;
    }
  return steps_.size() < before;
}

bool Shrinker::remove_node(NodeSet gone) {
  ReplayCast cast;
  for (std::uint32_t i = 0; i < cast_.nodes(); ++i)
    if (!has(gone, {i})) ++(i < cast_.servers ? cast.servers : i < cast_.first_client() ? cast.added : cast.clients);
  if (cast.servers == 0 || cast.added < cast_.added) return false;
  for (const NodeSet act : cast_.acts) cast.acts.push_back(closed_up(act, gone));
  std::optional<World> world = world_of(cast, luck_);
  if (!world) return false;
  Replay fewer = replay(*world, without_nodes(steps_, gone, cast_.acts));
  return fewer.fails && adopt(std::move(world), std::move(cast), luck_, std::move(fewer));
}

/// Removes one node at a time, then two, because removing one from an odd-sized cluster leaves the majority as large.
bool Shrinker::remove_nodes() {
  bool any = false;
  for (std::uint32_t i = cast_.nodes(); i-- > 0 && !out_of_time_();) any = remove_node(only({i})) || any;
  for (std::uint32_t i = cast_.servers; i-- > 1 && !out_of_time_();)
    for (std::uint32_t j = i; j-- > 0;)
      if (i < cast_.servers && remove_node(only({i}) | only({j}))) any = true;
  return any;
}

void Shrinker::renumber(ReplayCast& cast, std::span<ReplayStep> steps, std::span<const std::uint32_t> place_of) {
  for (ReplayStep& step : steps) {
    step.nodes = renamed(step.nodes, place_of);
    step.from = renamed(step.from, place_of);
    if (step.to != no_node) step.to = {place_of[step.to.value]};
  }
  for (NodeSet& act : cast.acts) act = renamed(act, place_of);
}

bool Shrinker::rename(std::span<const std::uint32_t> place_of) {
  std::vector<ReplayStep> steps = steps_;
  ReplayCast cast = cast_;
  renumber(cast, steps, place_of);
  std::optional<World> world = world_of(cast, luck_);
  if (!world) return false;
  Replay same = replay(*world, steps);
  if (!same.fails || same.taken.size() > steps_.size()) return false;
  return adopt(std::move(world), std::move(cast), luck_, std::move(same));
}

/// Nodes get their numbers in the order in which they appear.
void Shrinker::normalise() {
  std::vector<std::uint32_t> place_of(cast_.nodes(), ~std::uint32_t{0});
  std::uint32_t servers = 0;
  std::uint32_t clients = cast_.first_client();
  for (std::uint32_t i = cast_.servers; i < cast_.first_client(); ++i) place_of[i] = i;
  const auto appears = [&](std::uint32_t node) {
    if (place_of[node] == ~std::uint32_t{0}) place_of[node] = node < cast_.servers ? servers++ : clients++;
  };
  for (const ReplayStep& step : steps_)
    for (const NodeSet set : {step.from, step.nodes})
      for (std::uint32_t i = 0; i < cast_.nodes(); ++i)
        if (has(set, {i}) && std::popcount(set) <= 2) appears(i);
  for (std::uint32_t i = 0; i < cast_.nodes(); ++i) appears(i);
  if (rename(place_of)) return;
  std::iota(place_of.begin(), place_of.begin() + cast_.first_client(), 0U);  // the clients alone
  (void)rename(place_of);
}

/// Rewrites the same moves with shorter text or fewer events.
bool Shrinker::simplify() {
  bool any = false;
  const auto try_move = [&](std::size_t i, const ReplayStep& step) {
    std::vector<ReplayStep> tail(steps_.begin() + static_cast<std::ptrdiff_t>(i), steps_.end());
    tail.front() = step;
    return try_tail(i, tail);
  };
  for (std::size_t i = 0; i < steps_.size() && !out_of_time_(); ++i) {
    const auto change = [&](auto&& how) {
      if (i >= steps_.size()) return;
      ReplayStep step = steps_[i];
      how(step);
      any = try_move(i, step) || any;
    };
    const auto is = [&](ReplayStep::Kind kind) { return i < steps_.size() && steps_[i].kind == kind; };
    if (is_about_messages(steps_[i].kind) && steps_[i].matching > 1) change([](ReplayStep& step) { step.ordinal = 0; });
    if (is(ReplayStep::Kind::crash) && steps_[i].lose != Lose::unsynced)
      change([](ReplayStep& step) { step.lose = Lose::unsynced; });
    if (is(ReplayStep::Kind::operation) && steps_[i].to != no_node) change([](ReplayStep& step) { step.to = no_node; });
    const bool several = !is(ReplayStep::Kind::operation) && !is(ReplayStep::Kind::act);
    for (std::uint32_t node = 0; several && node < cast_.nodes(); ++node)
      for (NodeSet ReplayStep::*set : {&ReplayStep::nodes, &ReplayStep::from})
        if (i < steps_.size() && has(steps_[i].*set, {node}) && std::popcount(steps_[i].*set) > 1)
          change([&](ReplayStep& step) { step.*set &= ~only({node}); });
    if (is(ReplayStep::Kind::settle) && steps_[i].pattern != 0) change([](ReplayStep& step) { step.pattern = 0; });
    if (is(ReplayStep::Kind::settle)) change([&](ReplayStep& step) { step.nodes = (NodeSet{1} << cast_.nodes()) - 1; });
  }
  return any;
}

bool Shrinker::settle_disks() {
  bool any = false;
  for (std::size_t i = 0; i < steps_.size(); ++i) {
    if (steps_[i].kind != ReplayStep::Kind::persist) continue;
    ReplayStep settle = steps_[i];
    settle.kind = ReplayStep::Kind::settle;
    if (try_other(i, settle)) {
      any = true;
    } else if (steps_[i].hash != 0) {  // a scenario's `persist` completes only the oldest sync
      ReplayStep oldest = steps_[i];
      oldest.hash = 0;
      (void)try_other(i, oldest);
    }
  }
  return any;
}

bool Shrinker::has_times() const {
  return std::ranges::any_of(steps_, [](const ReplayStep& step) { return step.at != Duration(0); });
}

bool Shrinker::try_default_choices(std::span<const ReplayStep> steps) {
  std::optional<World> world = world_of(cast_, Luck::quiet);
  if (!world) return false;
  Replay same = replay(*world, steps);
  return same.fails && adopt(std::move(world), cast_, Luck::quiet, std::move(same));
}

/// Drops the recorded times and random choices together, if the order of the steps alone causes the failure.
void Shrinker::forget_times() {
  if (luck_ == Luck::quiet && !has_times()) return;
  std::vector<ReplayStep> steps = steps_;
  for (ReplayStep& step : steps) step.at = {};
  (void)try_default_choices(steps);
}

/// For a failure that needs time to pass, such as an expiry: drops the random choices, and all times but the needed.
bool Shrinker::keep_needed_times() {
  const bool was_recorded = luck_ == Luck::recorded;
  if (was_recorded && !try_default_choices(steps_)) return false;
  for (std::size_t i = 0; i < steps_.size() && !out_of_time_(); ++i) {
    if (steps_[i].at == Duration(0)) continue;
    ReplayStep step = steps_[i];
    const Duration at = step.at;
    for (const Duration simpler : {Duration(0), rounded_up(at, 1), rounded_up(at, 2), rounded_up(at, 4)}) {
      step.at = simpler;
      if (simpler == at || try_other(i, step)) break;
    }
  }
  return was_recorded;
}

void Shrinker::shorten(bool backwards) {
  (void)remove_nodes();
  forget_times();
  replace_chunks(false, few_moves / 2);
  forget_times();
  (void)remove_singles(backwards);
  forget_times();
  (void)remove_nodes();
  for (bool again = true; again && !out_of_time_();) {
    forget_times();
    (void)settle_disks();
    again = remove_singles(backwards);
    again = remove_groups() || again;
    again = merge_windows() || again;
    again = merge_pairs() || again;
    again = insert_settles() || again;
    again = remove_nodes() || again;
    again = simplify() || again;
    again = again || keep_needed_times() || replace_by_one() || merge_into_runs() || replace_by_two();
  }
  normalise();
  while (!out_of_time_() && (simplify() || remove_singles(backwards) || remove_nodes())) {
  }
  minimal_ = !out_of_time_();
  if (luck_ == Luck::recorded) (void)keep_needed_times();  // a file cannot have the recorded choices
}

}  // namespace orrery::sim
