// Job results are consumed in the order in which the jobs were issued, whichever process ran them.
#include "tools/engine/explore/exploration.hpp"

#include <algorithm>
#include <deque>
#include <filesystem>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "sim/explore/expander.hpp"
#include "sim/explore/walks.hpp"
#include "sim/trace/own_bytes.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/version.hpp"
#include "tools/engine/executor/supervised_search.hpp"
#include "tools/engine/executor/worker_pool.hpp"
#include "tools/engine/explore/boots.hpp"
#include "tools/engine/explore/kept_search.hpp"
#include "tools/engine/explore/shared_moves.hpp"
#include "tools/engine/explore/spilling_memory.hpp"
#include "tools/engine/explore/walk_search.hpp"

namespace orrery::tools {
namespace {

using explore::Expansion;
using explore::Job;
using End = Exploration::End;

/// The code under test has killed a worker. Only a search in one process can tell in which run.
struct WorkerDeath {};

/// For trace::to_bytes().
struct ExpansionParts {
  static auto of(Expansion& x) {
    auto& [successors, left_out, events, checkers] = x;
    return std::tie(successors, left_out, events, checkers);
  }
};

/// A pool whose results are taken in the order of the jobs.
class InOrderPool {
 public:
  InOrderPool(const WorkerLimits& limits, WorkerPool::Work work) : pool_(limits, std::move(work)) {}

  void submit(std::string job) { pool_.submit(std::move(job)); }
  /// REQUIRES: a job is outstanding.
  [[nodiscard]] std::string oldest_answer() {
    while (!answers_.contains(oldest_)) {
      JobResult answer = pool_.next().value();
      if (answer.death && answer.death->at.doing != sim::CrashContext::Doing::nothing) throw WorkerDeath();
      if (answer.death)
        throw Defect(
            fmt::format("a worker process of the search died: {}\n{}", answer.death->how, answer.death->output));
      answers_[answer.job] = std::move(answer.text);
    }
    return std::move(answers_.extract(oldest_++).mapped());
  }

 private:
  WorkerPool pool_;
  std::map<std::uint64_t, std::string> answers_;
  std::uint64_t oldest_ = 0;
};

/// The part of `--memory` through which worker processes share the outcomes of moves.
std::uint64_t shared_bytes(const SearchLimits& limits) { return limits.jobs == 1 ? 0 : limits.memory / 8; }

/// Runs the outstanding jobs, in this process or in a pool.
class ExpansionJobs {
 public:
  ExpansionJobs(explore::Expander& expander, const SearchLimits& limits) : expander_(expander) {
    if (limits.jobs == 1) return;
    shared_.emplace(shared_bytes(limits));
    WorkerLimits workers{event_limits()};
    workers.workers = limits.jobs;
    pool_.emplace(workers, [&expander, &shared = *shared_](std::string_view paths) {
      expander.share_through(shared);
      return trace::to_bytes<ExpansionParts>(
          expander.expand(trace::from_bytes<ExpansionParts, std::vector<std::uint32_t>>(paths)));
    });
  }

  [[nodiscard]] std::size_t out() const { return jobs_.size(); }
  void hand_out(Job job) {
    if (pool_) pool_->submit(trace::to_bytes<ExpansionParts>(job.paths));
    jobs_.push_back(std::move(job));
  }
  /// REQUIRES: out() > 0.
  void bring_oldest_to(explore::Search& search) {
    search.take(jobs_.front(), pool_ ? trace::from_bytes<ExpansionParts, Expansion>(pool_->oldest_answer())
                                     : expander_.expand(jobs_.front().paths));
    jobs_.pop_front();
  }

 private:
  explore::Expander& expander_;
  std::optional<SharedMoves> shared_;
  std::optional<InOrderPool> pool_;
  std::deque<Job> jobs_;
};

std::uint64_t question_of(const SearchStart& start, const SearchLimits& limits, std::uint64_t root) {
  const explore::Budget& budget = start.budget;
  std::string asked;
  for (const explore::Ask& ask : budget.asks) asked += fmt::format("{} {} ", ask.client.value, ask.command.hash());
  return name_hash(fmt::format("{} {} {} {} {} {} {} {} {}", build_name(), start.document.dump(), root, asked,
                               budget.most.word(), budget.terms, budget.instant_disks, name_of(limits.order),
                               limits.depth));
}

SearchCounts counts_of(const explore::Search& search, const SpillingMemory& memory, std::uint64_t resumed) {
  return {search.states(),   search.waiting(), search.transitions(),
          search.left_out(), search.events(),  {search.levels().begin(), search.levels().end()},
          search.bytes(),    memory.on_disk(), resumed,
          search.checkers()};
}

Exploration search_once(const SearchStart& start, const sim::World& root, const explore::StateEquivalence& equivalence,
                        const SearchLimits& limits, SearchTimer& timer, std::uint64_t earlier_states) {
  const bool reduces = limits.reduces && limits.order == explore::Order::breadth;
  explore::Expander expander(root, start.budget, equivalence, (limits.memory / 2 - shared_bytes(limits)) / limits.jobs,
                             reduces ? explore::Reduction::sleep_sets : explore::Reduction::none);
  if (limits.proves) expander.watch_invariants(named_invariants(start));
  std::error_code unknown;
  SpillingMemory memory(limits.memory / 2, std::filesystem::temp_directory_path(unknown));
  explore::Search search(limits.order, limits.depth, expander.root_digest(), memory);
  const std::uint64_t question = question_of(start, limits, expander.root_digest());
  const std::uint64_t resumed =
      !limits.keep.empty() && resume_search(limits.keep, question, search) ? search.states() : 0;

  ExpansionJobs crew(expander, limits);
  std::optional<End> limit;
  while (!search.failure()) {
    if (!limit) limit = search.is_full() ? End::states : timer.limit_reached(earlier_states + search.states());
    while (!limit && crew.out() < search.most_jobs_out(limits.jobs)) {
      std::optional<Job> job = search.next_job(limits.states - earlier_states - search.states());
      if (!job) break;
      crew.hand_out(std::move(*job));
    }
    if (crew.out() == 0) break;
    crew.bring_oldest_to(search);
    if (timer.is_report_due()) limits.progress(counts_of(search, memory, resumed));
  }
  const SearchCounts counts = counts_of(search, memory, resumed);
  if (search.failure()) return {End::found, counts, expander.acts_of(*search.failure())};
  if (search.waiting() == 0) return {search.cut_short() ? End::depth : End::exhausted, counts};
  if (!limits.keep.empty()) keep_search(limits.keep, question, search);
  return {limit.value(), counts};
}

/// Adds the counts of a search from another initial state.
void add_counts(SearchCounts& sum, const SearchCounts& part) {
  sum.states += part.states;
  sum.waiting += part.waiting;
  sum.transitions += part.transitions;
  sum.left_out += part.left_out;
  sum.events += part.events;
  sum.resumed += part.resumed;
  sum.bytes = std::max(sum.bytes, part.bytes);
  sum.on_disk = std::max(sum.on_disk, part.on_disk);
  sum.levels.resize(std::max(sum.levels.size(), part.levels.size()));
  for (std::size_t depth = 0; depth < part.levels.size(); ++depth) sum.levels[depth] += part.levels[depth];
  sum.checkers.add(part.checkers);
}

bool is_complete(const Exploration& result) { return result.end == End::exhausted || result.end == End::depth; }

/// Searches from one initial state after the other.
Exploration search_all_boots(const SearchStart& start, const explore::StateEquivalence& equivalence,
                             const SearchLimits& limits, SearchTimer& timer) {
  Exploration all{End::exhausted, {.levels = {0}}};
  Boots boots(start);
  for (std::optional<InitialState> initial; is_complete(all) && (initial = boots.next());) {
    Exploration one{End::found, {}};
    try {
      if (initial->world) one = search_once(start, *initial->world, equivalence, limits, timer, all.counts.states);
    } catch (explore::FatalRun& fatal) {
      one.acts = std::move(fatal.acts);
    }
    add_counts(all.counts, one.counts);
    if (one.end != End::exhausted) all.end = one.end;
    all.is_shortest = limits.order == explore::Order::breadth && initial->boots.empty();
    if (one.end == End::found) all.acts = std::move(initial->boots);
    all.acts.insert(all.acts.end(), one.acts.begin(), one.acts.end());
    if (!limits.keep.empty()) boots.skip_the_rest();  // a file holds one search
  }
  all.counts.checkers.sampled.add(boots.sampled());
  return all;
}

/// Follows a complete search with random walks, if that had to leave out values or times.
void sample_the_rest(const SearchStart& start, const SearchLimits& limits, SearchTimer& timer, Exploration& result) {
  constexpr std::uint64_t states_min = 20'000;
  constexpr std::uint64_t states_max = 500'000;
  explore::Sampled& sampled = result.counts.checkers.sampled;
  if (!limits.samples || !is_complete(result) || !sampled.any()) return;
  Exploration walked =
      walks_from(start, limits, timer, std::clamp(result.counts.states, states_min, states_max), sampled);
  result.sampling_walks = walked.counts.levels.front();
  result.counts.events += walked.counts.events;
  sampled = walked.counts.checkers.sampled;
  if (walked.end != End::found && walked.end != End::interrupted) return;
  result.end = walked.end;
  result.acts = std::move(walked.acts);
  result.is_shortest = false;
}

/// A search executes each transition once, so it would not notice a static variable or a real clock.
void check_repeatable(const SearchStart& start, std::uint32_t depth) {
  constexpr std::uint64_t walks = 8;
  const std::uint32_t moves = std::min(depth, 50U);
  explore::Walker walker(start.world, start.budget, start.equivalence);
  for (std::uint64_t number = 0; number < walks; ++number)
    if (const Digest first = walker.walk(number, moves).digest; walker.walk(number, moves).digest != first)
      throw explore::Unlike();
}

bool has_invariants(const sim::World& world) {
  return std::ranges::any_of(
      world.claims(), [](const sim::ClaimReport& each) { return each.info.kind <= ClaimKind::step && !each.ignored; });
}

/// Keeping apart all orders that an opaque checker sees can multiply the states, and few bugs need it. So that search
/// comes second, and only for a proof.
Exploration search_from(const SearchStart& start, const SearchLimits& limits, SearchTimer& timer) {
  explore::StateEquivalence quick = start.equivalence;
  quick.ignores_order = limits.keep.empty();  // a file holds one search
  Exploration result = search_all_boots(start, quick, limits, timer);
  result.ignored_order = quick.ignores_order && result.counts.checkers.any_opaque;
  result.is_shortest = result.is_shortest && !result.ignored_order;
  if (!limits.proves || !is_complete(result)) return result;
  if (result.ignored_order) result = search_all_boots(start, start.equivalence, limits, timer);
  if (is_complete(result)) check_repeatable(start, limits.depth);
  sample_the_rest(start, limits, timer, result);
  if (result.end == End::exhausted && !result.counts.checkers.any_checked && has_invariants(start.world))
    result.end = End::unchecked;
  return result;
}

}  // namespace

explore::InvariantSet named_invariants(const SearchStart& start) {
  explore::InvariantSet named;
  const std::vector<sim::ClaimReport> claims = start.world.claims();
  for (std::size_t i = 0; i < std::min(claims.size(), named.size()); ++i)
    named[i] = claims[i].info.kind <= ClaimKind::step && !claims[i].ignored &&
               std::ranges::count(start.plan.named_claims, claims[i].info.name) > 0;
  return named;
}

Exploration explore_from(const SearchStart& start, const SearchLimits& limits) {
  try {
    SearchTimer timer(limits);
    return limits.order == explore::Order::walks ? walks_from(start, limits, timer, limits.states)
                                                 : search_from(start, limits, timer);
  } catch (const WorkerDeath&) {
    SearchLimits alone = limits;
    alone.jobs = 1;
    return explore_from(start, alone);
  } catch (const explore::Unlike& unlike) {
    throw Nondeterminism(
        fmt::format("{}: {}; either a process keeps data outside its `state` member (behind a pointer, or in a static "
                    "variable), or it reads something from outside the simulation, or the system declares a state "
                    "reduction that is not valid for it (--exact turns off state reductions)",
                    start.plan.system->name, unlike.what()));
  }
}

// Assumes that the growth factor between levels shrinks by about the same ratio at each level.
std::optional<std::uint64_t> estimated_states(const SearchCounts& counts) {
  constexpr std::size_t span = 3;
  constexpr int most_levels = 60;
  const std::vector<std::uint64_t>& levels = counts.levels;
  if (levels.size() < span + 4) return std::nullopt;
  const std::size_t last = levels.size() - 2;  // the level after it is incomplete
  const auto growth = [&](std::size_t depth) {
    return static_cast<double>(levels[depth]) / static_cast<double>(levels[depth - 1]);
  };
  const double slowing = 1 - (1 - growth(last) / growth(last - span)) / span;
  if (slowing >= 1) return std::nullopt;
  auto level = static_cast<double>(levels[last]);
  auto all = static_cast<double>(counts.states - levels.back());
  double factor = growth(last);
  for (int i = 0; i < most_levels && level >= 1; ++i) all += level *= factor *= slowing;
  if (level >= 1 || all > 1e15) return std::nullopt;
  return std::max(counts.states, static_cast<std::uint64_t>(all));
}

}  // namespace orrery::tools
