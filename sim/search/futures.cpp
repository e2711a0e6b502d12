// The failing run is executed once to measure its length, and again to save copies of its World along the way. A rerun
// starts from such a copy, since forks are nearly free. Unmodified binaries cannot be copied, so each of their reruns
// first replays the run up to that point, and they get fewer reruns.
#include "sim/search/futures.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/ensure.hpp"
#include "sim/driver/scenario_driver.hpp"
#include "sim/plan/backend.hpp"
#include "sim/plan/fault_kinds.hpp"
#include "sim/run/finish.hpp"
#include "sim/run/run.hpp"
#include "sim/run/step_follower.hpp"
#include "sim/search/pct.hpp"
#include "sim/search/reseeded_faults.hpp"
#include "sim/world/event_text.hpp"

namespace orrery::sim {
namespace {

constexpr std::size_t copies_kept = 256;
constexpr std::size_t moments_at_first = 16;
constexpr std::uint32_t depth_of_orders = 3;
constexpr std::uint32_t futures_least = 10;
constexpr std::uint32_t moments_of_programs = 8;

/// A choice source that can be replaced during a run. Forks share it, so only one of them may run at a time.
class ReplaceableChoices final : public ChoiceSource {
 public:
  explicit ReplaceableChoices(std::shared_ptr<const ChoiceSource> luck) : luck_(std::move(luck)) {}
  void put(std::shared_ptr<const ChoiceSource> luck) { luck_ = std::move(luck); }
  [[nodiscard]] std::uint32_t pick(const Site& site, const PickAddress& address, std::uint32_t count) const override {
    return luck_->pick(site, address, count);
  }

 private:
  std::shared_ptr<const ChoiceSource> luck_;
};

/// New random choices for everything except the fault schedule.
class NewChoicesExceptFaults final : public ChoiceSource {
 public:
  NewChoicesExceptFaults(std::shared_ptr<const ChoiceSource> faults, std::uint64_t seed)
      : faults_(std::move(faults)), luck_(seed) {}
  [[nodiscard]] std::uint32_t pick(const Site& site, const PickAddress& address, std::uint32_t count) const override {
    return is_fault_site(site) ? faults_->pick(site, address, count) : luck_.pick(site, address, count);
  }

 private:
  std::shared_ptr<const ChoiceSource> faults_;
  Seeded luck_;
};

/// How a run failed; both empty: it did not.
struct Ending {
  std::string claim;
  std::string crash;
  bool operator==(const Ending&) const = default;
};

/// The run at one point in time. Copy it to fork.
struct Standing {
  World world;
  StepFollower follower;
};

/// Records a description of the first event of a simulation step, or for a fault, of what it did.
class EventDescriber final : public Observer {
 public:
  void on_event(const World& world, const Event& event) override {
    if (text_.empty()) text_ = event_text(world.setup(), event);
    is_fault_ = is_fault_ || event.kind == EventKind::fault;
  }
  void on_fault(const World&, const FaultNote& note) override {
    if (!is_fault_) return;
    has_fault_ = true;
    text_ = fmt::format("{}{}", note.start ? "" : "end of ", note.label);
    is_fault_ = false;
  }
  void on_invoke(const World& world, NodeId node, const Operation&) override {
    if (!is_fault_) return;
    text_ = fmt::format("{} invokes an operation", world.name(node));
    is_fault_ = false;
  }
  /// Whether a fault started or ended in this step.
  [[nodiscard]] bool has_fault() const { return has_fault_; }
  [[nodiscard]] std::string take() {
    is_fault_ = false;
    has_fault_ = false;
    return std::exchange(text_, {});
  }

 private:
  std::string text_;
  bool is_fault_ = false;  // and its effect has not been reported yet
  bool has_fault_ = false;
};

class FailingRun {
 public:
  FailingRun(const Plan& plan, std::uint64_t seed, const FutureLimits& limits)
      : plan_(std::shared_ptr<const Plan>(), &plan),  // it outlives the run
        limits_(limits),
        own_(plan.quiet ? std::shared_ptr<const ChoiceSource>(std::make_shared<Quiet>())
                        : std::make_shared<Seeded>(seed)),
        luck_(std::make_shared<ReplaceableChoices>(own_)) {
    Standing standing = beginning();
    progress_.push_back(progress_of(standing));
    ending_ = ending_of(standing.world, [&] {
      for (; standing.follower.advance(standing.world, plan_->duration); ++turns_)
        progress_.push_back(progress_of(standing));
      settle(standing);
    });
    events_ = standing.world.events();
    digest_ = standing.world.digest();
    violated_at_ = standing.world.now();
    // A long run gets fewer reruns, to leave time for several points.
    const std::uint64_t affordable = limits_.events / (moments_at_first / 2 * (events_ + 1));
    limits_.futures = static_cast<std::uint32_t>(
        std::min<std::uint64_t>(limits_.futures, std::max<std::uint64_t>(affordable, futures_least)));
    if (!has_copies()) {
      limits_.futures = std::min(limits_.futures, futures_least);
      limits_.moments = std::min(limits_.moments, moments_of_programs);
      limits_.events = ~std::uint64_t{0};
    }
    if (standing.world.violation() != nullptr) evidence_ = standing.world.violation()->evidence;
    if (ending_ != Ending{}) keep_copies();
  }

  [[nodiscard]] bool has_copies() const { return backend_of(*plan_->system).can_fork; }
  [[nodiscard]] Digest digest() const { return digest_; }
  [[nodiscard]] std::uint64_t events() const { return events_; }
  [[nodiscard]] const Ending& ending() const { return ending_; }
  [[nodiscard]] const std::string& evidence() const { return evidence_; }
  /// The number of simulation steps. Each handles one event, or several simultaneous ones.
  [[nodiscard]] std::size_t turns() const { return turns_; }
  [[nodiscard]] const FutureLimits& limits() const { return limits_; }
  /// Whether the event limit is used up or the search was interrupted.
  [[nodiscard]] bool spent() const {
    return taken_ > limits_.events || (limits_.interrupted != nullptr && limits_.interrupted());
  }

  /// The point to examine between two known ones. Unmodified binaries can afford few points, so they first get those at
  /// which a fault starts or ends. REQUIRES: there is a turn in between.
  [[nodiscard]] std::size_t turn_between(std::size_t left, std::size_t right) const {
    const auto first = std::ranges::upper_bound(fault_turns_, left);
    const auto end = std::ranges::lower_bound(fault_turns_, right);
    return has_copies() || first == end ? (left + right) / 2 : *(first + (end - first - 1) / 2);
  }

  /// The point after `turn` steps, with the results of the reruns from there.
  [[nodiscard]] DecidedMoment moment(std::size_t turn) {
    DecidedMoment moment = moments_[turn];
    if (turn == turns_) {
      moment.failed = limits_.futures;
      return moment;
    }
    const std::optional<Standing> kept = has_copies() ? std::optional(at(turn)) : std::nullopt;
    for (std::uint32_t i = 1; i <= limits_.futures; ++i) {
      if (future(kept ? Standing(*kept) : at(turn), moment.step, i) == ending_) ++moment.failed;
      luck_->put(own_);
    }
    return moment;
  }

 private:
  [[nodiscard]] Standing beginning() const { return {make_world(*plan_, plan_->seed, luck_), StepFollower(plan_)}; }

  [[nodiscard]] static RerunDiffers::Progress progress_of(const Standing& standing) {
    return {standing.world.digest(), standing.world.events()};
  }

  void check_repeated(const Standing& standing, std::size_t turn) const {
    if (progress_of(standing) != progress_[turn]) throw RerunDiffers(progress_[turn], progress_of(standing));
  }

  template <class Run>
  [[nodiscard]] static Ending ending_of(const World& world, Run&& run) {
    try {
      run();
    } catch (const EnsureFailure& failure) {
      return {"", failure.EnsureFailure::what()};
    }
    return world.violation() == nullptr ? Ending{} : Ending{world.violation()->claim, ""};
  }

  static void settle(Standing& standing) { run_final_checks(standing.world, {.stuck = standing.follower.stuck()}); }

  void keep_copies() {
    stride_ = turns_ / copies_kept + 1;
    EventDescriber words;
    Standing standing = beginning();
    moments_.push_back({standing.world.events(), standing.world.now(), "", std::nullopt, 0});
    if (has_copies()) copies_.push_back(standing);
    standing.world.watch(&words);
    for (std::size_t turn = 1; turn <= turns_; ++turn) {
      static_cast<void>(ending_of(standing.world, [&] { standing.follower.advance(standing.world, plan_->duration); }));
      check_repeated(standing, turn);
      if (words.has_fault()) fault_turns_.push_back(turn);
      const std::size_t step = standing.follower.done();
      moments_.push_back({standing.world.events(), standing.world.now(), words.take(),
                          step < plan_->steps.size() ? std::optional(step) : std::nullopt, 0});
      if (has_copies() && turn % stride_ == 0) copies_.push_back(standing);
    }
  }

  [[nodiscard]] Standing at(std::size_t turn) {
    Standing standing = has_copies() ? Standing(copies_[turn / stride_]) : beginning();
    for (std::size_t i = has_copies() ? turn % stride_ : turn; i > 0; --i)
      standing.follower.advance(standing.world, plan_->duration);
    check_repeated(standing, turn);
    return standing;
  }

  /// `begun`: the step that the last event belonged to.
  [[nodiscard]] Ending future(Standing standing, std::optional<std::size_t> begun, std::uint64_t number) {
    luck_->put(std::make_shared<NewChoicesExceptFaults>(own_, number));
    const std::uint64_t before = standing.world.events();
    Ending ending = ending_of(standing.world, [&] {
      if (plan_->steps_only)
        run_with_random_priorities(standing, begun, number);
      else
        go_on(standing);
    });
    taken_ += standing.world.events() - before;
    return ending;
  }

  /// Continues in time order until a little after the original failure.
  void go_on(Standing& standing) const {
    const Duration end = std::min(plan_->duration, violated_at_ + violated_at_ / 4 + std::chrono::seconds(1));
    while (standing.follower.advance(standing.world, end)) {
    }
    if (end == plan_->duration) settle(standing);
  }

  /// For a scenario driven only by steps: schedules events by random priorities, and injects the operations and node
  /// faults of the remaining steps at random points.
  void run_with_random_priorities(Standing& standing, std::optional<std::size_t> begun, std::uint64_t number) const {
    World& world = standing.world;
    Pct order({number, depth_of_orders, events_ + 1});
    const auto move = [&](std::uint64_t events) {
      for (; events > 0 && !world.stopped(); --events) {
        const std::optional<EventId> next = order.choose(world, Duration::max());
        if (!next) return;
        world.step(*next);
      }
    };
    for (std::size_t i = standing.follower.done(); i < plan_->steps.size() && !world.stopped(); ++i) {
      const Step& step = plan_->steps[i];
      if (!comes_anyway(step) || (step.kind != Step::Kind::run && begun == i)) continue;
      move(mix(number, i) % (2 * events_ / plan_->steps.size() + 2));
      if (world.stopped()) return;
      world.step(world.schedule_fault(world.now(), ScenarioDriver::take_step(i)));
      if (step.kind != Step::Kind::run) continue;
      world.run_until(world.now() + step.span);
      if (!world.stopped()) world.settle_claims();
      if (!world.stopped()) world.set_quiet_since(Duration::max());
    }
    move(4 * events_ + 100);
  }

  /// Whether a rerun keeps this step. Operations and node faults are kept; what happens to messages is random.
  [[nodiscard]] bool comes_anyway(const Step& step) const {
    if (step.kind != Step::Kind::action) return step.kind == Step::Kind::operation || step.kind == Step::Kind::run;
    return fault_kind(plan_->faults[step.index].verb).target != FaultTarget::messages;
  }

  std::shared_ptr<const Plan> plan_;
  FutureLimits limits_;
  std::shared_ptr<const ChoiceSource> own_;
  std::shared_ptr<ReplaceableChoices> luck_;
  Ending ending_;
  std::string evidence_;
  std::size_t turns_ = 0;
  std::uint64_t events_ = 0;
  Digest digest_{};
  std::vector<RerunDiffers::Progress> progress_;  // of the first run, after each turn
  Duration violated_at_{};
  std::size_t stride_ = 1;
  std::vector<Standing> copies_;          // after each `stride_` turns
  std::vector<DecidedMoment> moments_;    // after each turn, without rerun results
  std::vector<std::size_t> fault_turns_;  // in which a fault starts or ends
  std::uint64_t taken_ = 0;               // events of all reruns
};

}  // namespace

std::optional<Decision> decided(const Plan& plan, std::uint64_t seed, const FutureLimits& asked) {
  FailingRun run(plan, seed, asked);
  if (run.ending() == Ending{}) return std::nullopt;
  const FutureLimits& limits = run.limits();
  std::map<std::size_t, DecidedMoment> known;  // by turn
  const auto look_at = [&](std::size_t turn) {
    if (!known.contains(turn)) known.emplace(turn, run.moment(turn));
  };
  look_at(0);
  look_at(run.turns());
  const std::size_t spread = run.turns() <= limits.moments ? run.turns() : run.has_copies() ? moments_at_first : 1;
  for (std::size_t i = 1; i < spread && !run.spent(); ++i) look_at(run.turns() * i / spread);
  // The two neighboring points between which the failure rate rises most. `apart`: only pairs with points between them.
  const auto steepest = [&](bool apart) {
    auto best = known.end();
    std::int64_t most = 0;
    for (auto left = known.begin(), right = std::next(left); right != known.end(); ++left, ++right) {
      const std::int64_t rise = std::int64_t{right->second.failed} - left->second.failed;
      if ((apart && right->first - left->first < 2) || (best != known.end() && rise <= most)) continue;
      best = left;
      most = rise;
    }
    return std::pair(best, most);
  };
  while (known.size() < limits.moments && !run.spent()) {
    const auto [left, rise] = steepest(true);
    if (left == known.end() || rise * 20 <= limits.futures) break;  // 5% or less is noise
    look_at(run.turn_between(left->first, std::next(left)->first));
  }
  Decision decision{
      run.ending().claim, run.ending().claim.empty() ? run.ending().crash : run.evidence(), limits.futures, {}, 0, 0};
  decision.digest = run.digest();
  decision.events = run.events();
  const auto before = steepest(false).first;
  decision.before = static_cast<std::size_t>(std::distance(known.begin(), before));
  decision.turning = decision.before + 1;
  for (auto& [turn, moment] : known) {
    moment.follows_gap = turn > 0 && !known.contains(turn - 1);
    decision.moments.push_back(std::move(moment));
  }
  return decision;
}

}  // namespace orrery::sim
