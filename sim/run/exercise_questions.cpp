// Asks and evaluates the exercise questions that are triggered by time rather than by a condition.
#include "sim/run/exercise_questions.hpp"

#include <algorithm>

#include "sim/driver/scenario_driver.hpp"
#include "sim/driver/watched_questions.hpp"

namespace orrery::sim {
std::optional<Duration> ExerciseQuestions::judging_time(const World& world, std::size_t i) const {
  const Question& question = plan_->questions[i];
  const QuestionState& seen = driver_of(world).questions()[i];
  if (question.judge_when || seen.judged || states_[i].judged) return std::nullopt;
  return question.judge_at ? question.judge_at : asked_at(question, seen);
}

Duration ExerciseQuestions::next_look(const World& world, Duration end) const {
  if (next_) return std::min(*next_, end);
  Duration next = Duration::max();
  for (std::size_t i = 0; i < states_.size(); ++i)
    if (const auto time = judging_time(world, i)) next = std::min(next, *time);
  if (std::ranges::none_of(plan_->questions, [](const Question& each) { return each.when.has_value(); })) next_ = next;
  return std::min(next, end);
}

void ExerciseQuestions::look(const World& world) {
  next_.reset();
  for (std::size_t i = 0; i < states_.size(); ++i) {
    const auto time = judging_time(world, i);
    if (!time || *time > world.now()) continue;
    const Evaluator evaluator(world, *plan_, faults_of(world).state());
    states_[i].judged = world.now();
    states_[i].right = right_options(plan_->questions[i], *plan_, evaluator, {});
  }
}

std::vector<QuestionReport> ExerciseQuestions::reports(const World& world) const {
  std::vector<QuestionReport> reports;
  for (std::size_t i = 0; i < states_.size(); ++i) {
    const Question& question = plan_->questions[i];
    const QuestionState& seen = driver_of(world).questions()[i];
    const QuestionState& judged = seen.judged ? seen : states_[i];
    QuestionReport report{question.text, {}, judged.right, question.explain, asked_at(question, seen), judged.judged};
    if (report.asked && *report.asked > world.now()) report.asked.reset();
    for (const Question::Option& option : question.options) report.options.push_back(option.text);
    reports.push_back(std::move(report));
  }
  return reports;
}

}  // namespace orrery::sim
