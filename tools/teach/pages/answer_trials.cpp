// A random choice is identified by its call site and time, so some choices can be redrawn while the others stay fixed.
#include "tools/teach/pages/answer_trials.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <utility>

#include "sim/plan/backend.hpp"
#include "sim/search/reseeded_faults.hpp"
#include "sim/world/choice_sources.hpp"
#include "tools/engine/executor/executor.hpp"

namespace orrery::tools {
namespace {

constexpr std::uint64_t kMostOtherSeeds = 12;
constexpr std::uint64_t kFewestOtherSeeds = 2;
constexpr std::uint64_t kEventsOfOtherSeeds = 200'000;  // budget per question while all answers agree
constexpr std::uint64_t kMostEventsTried = 500'000;
constexpr std::string_view kSurvivorsSite = "disk.survivors";

/// When each node last chose each kind of timeout, by call site and node.
using LastTimeouts = std::map<std::pair<std::uint64_t, std::uint64_t>, Duration>;

std::shared_ptr<const sim::ChoiceSource> own_luck_of(const sim::Plan& plan) {
  if (plan.quiet) return std::make_shared<sim::Quiet>();
  return std::make_shared<sim::Seeded>(plan.seed);
}

/// Makes the run's own random choices, and records the timeouts that are chosen.
class TimeoutNotes final : public sim::ChoiceSource {
 public:
  TimeoutNotes(const sim::Plan& plan, LastTimeouts& into) : own_(own_luck_of(plan)), into_(into) {}

  [[nodiscard]] std::uint32_t pick(const Site& site, const sim::PickAddress& address,
                                   std::uint32_t count) const override {
    if (site.kind == Site::Kind::breaks_symmetry) into_[{site.id, address.subject}] = address.time;
    return own_->pick(site, address, count);
  }

 private:
  std::shared_ptr<const sim::ChoiceSource> own_;
  LastTimeouts& into_;
};

/// Makes the run's own random choices for what a reader has seen, and different ones for the rest.
class UnseenLuck final : public sim::ChoiceSource {
 public:
  /// If `seen_until` is nullopt, the reader has seen only the faults.
  UnseenLuck(const sim::Plan& plan, std::uint64_t seed, std::optional<Duration> seen_until, LastTimeouts running)
      : own_(own_luck_of(plan)),
        other_(seed),
        is_quiet_(plan.quiet),
        seen_until_(seen_until),
        running_(std::move(running)) {}

  [[nodiscard]] std::uint32_t pick(const Site& site, const sim::PickAddress& address,
                                   std::uint32_t count) const override {
    return is_unseen(site, address) ? other_.pick(site, address, count) : own_->pick(site, address, count);
  }

 private:
  [[nodiscard]] bool is_unseen(const Site& site, const sim::PickAddress& address) const {
    // Even with default choices, a reader cannot know which node has the shortest timeout.
    if (is_quiet_ && site.kind == Site::Kind::plain) return false;
    if (!seen_until_) return !sim::is_fault_site(site);
    if (address.time > *seen_until_ || site.name == kSurvivorsSite) return true;
    const auto timeout = running_.find({site.id, address.subject});
    return timeout != running_.end() && timeout->second == address.time;
  }

  std::shared_ptr<const sim::ChoiceSource> own_;
  sim::Seeded other_;
  bool is_quiet_;
  std::optional<Duration> seen_until_;
  LastTimeouts running_;
};

sim::RunLimits limits_up_to(Duration moment) {
  sim::RunLimits limits;
  limits.until_time = moment;
  return limits;
}

}  // namespace

std::optional<std::size_t> right_option(const sim::QuestionReport& question) {
  if (!question.asked || !question.judged || question.right.size() != 1) return std::nullopt;
  return question.right.front();
}

AnswerTrials::AnswerTrials(const sim::Plan& plan) : plan_(plan), result_(Executor().run(plan, spec_of(plan)).result) {}

/// Trials run in this process, and each would restart all external programs.
bool AnswerTrials::can_be_tried() const {
  return result_.outcome != sim::RunOutcome::crash && sim::backend_of(*plan_.system).reruns_are_cheap() &&
         result_.events <= kMostEventsTried;
}

/// Includes a margin, because a condition may become true later in another run.
Duration AnswerTrials::time_for(std::size_t question) const {
  const sim::Question& written = plan_.questions[question];
  const Duration judged = result_.questions[question].judged.value_or(Duration{});
  const bool waits = written.judge_when || (written.when && !written.judge_at);
  return std::min(plan_.duration, waits ? judged * 2 : judged);
}

sim::RunResult AnswerTrials::up_to(Duration moment) const {
  return can_be_tried() ? run_here(plan_, spec_of(plan_, plan_.seed, limits_up_to(moment))).result : result_;
}

std::vector<std::optional<std::size_t>> AnswerTrials::answers_without(const std::string& option) const {
  std::vector<std::optional<std::size_t>> answers(result_.questions.size());
  if (!can_be_tried()) return answers;
  sim::Plan plain = plan_;
  if (option.empty()) {
    plain.system_setup.mutants = 0;
    plain.system_setup.further_mutants = {};
  }
  plain.system_setup.options.erase(option);
  Duration last{};
  for (std::size_t i = 0; i < answers.size(); ++i) last = std::max(last, time_for(i));
  try {
    const sim::RunResult other = run_here(plain, spec_of(plain, plain.seed, limits_up_to(last))).result;
    for (std::size_t i = 0; i < other.questions.size(); ++i) answers[i] = right_option(other.questions[i]);
  } catch (const OptionError&) {
    return answers;  // the other options require this one
  }
  return answers;
}

OtherLuck AnswerTrials::with_other_luck(std::size_t question, bool is_past_seen) const {
  OtherLuck found;
  if (!can_be_tried()) return found;
  const sim::QuestionReport& own = result_.questions[question];
  const Duration asked = own.asked.value_or(Duration{});
  const std::optional<Duration> seen_until = is_past_seen ? own.asked : std::nullopt;
  LastTimeouts running;
  const sim::RunResult past =
      is_past_seen ? run_with_choices(plan_, limits_up_to(asked), std::make_shared<TimeoutNotes>(plan_, running))
                   : sim::RunResult();
  std::uint64_t events = 0;
  for (std::uint64_t i = 1; i <= kMostOtherSeeds; ++i) {
    if (i > kFewestOtherSeeds && found.differing == 0 && events >= kEventsOfOtherSeeds) break;
    auto choices = std::make_shared<UnseenLuck>(plan_, plan_.seed + i, seen_until, running);
    // A shorter timeout might have fired before the question, and the reader would have seen that.
    if (is_past_seen && !running.empty() &&
        run_with_choices(plan_, limits_up_to(asked), choices).statistics != past.statistics)
      choices = std::make_shared<UnseenLuck>(plan_, plan_.seed + i, seen_until, LastTimeouts());
    const sim::RunResult other = run_with_choices(plan_, limits_up_to(time_for(question)), choices);
    events += other.events;
    if (question >= other.questions.size()) continue;
    const std::optional<std::size_t> answer = right_option(other.questions[question]);
    if (!answer) continue;
    ++found.tried;
    if (answer == right_option(own)) continue;
    ++found.differing;
    found.example = *answer;
  }
  return found;
}

}  // namespace orrery::tools
