// Evaluates exercise questions. An option either has its own condition, or its text is compared with a value.
#include "sim/driver/watched_questions.hpp"

#include <string>

namespace orrery::sim {
namespace {

/// Formats the values as an option would be written.
std::string text_of_answer(const Plan& plan, const std::vector<PathValue>& values) {
  return values.empty() ? std::string(nobody) : text_of(plan, values.front());
}

}  // namespace

std::vector<std::size_t> right_options(const Question& question, const Plan& plan, const Evaluator& evaluator,
                                       const Director::Happening& happening) {
  std::vector<std::size_t> right;
  const std::string answer = question.answer ? text_of_answer(plan, evaluator.values(*question.answer)) : "";
  for (std::size_t i = 0; i < question.options.size(); ++i) {
    const Question::Option& option = question.options[i];
    const bool holds =
        question.answer ? option.text == answer : option.holds && evaluator.holds(*option.holds, happening);
    if (holds) right.push_back(i);
  }
  return right;
}

/// A question that depends on a condition is evaluated in the event that makes the condition true.
void WatchedQuestions::watch(const World& world, const RunState& run, const Director::Happening& happening) {
  for (std::size_t i = 0; i < states_.size(); ++i) {
    const Question& question = plan_->questions[i];
    QuestionState& state = states_[i];
    if (state.judged || (!question.when && !question.judge_when)) continue;
    const Evaluator evaluator(world, *plan_, run);
    bool judges = false;
    if (question.when && !state.came_true && evaluator.holds(*question.when, happening)) {
      state.came_true = world.now();
      judges = question.after == Duration(0) && !question.judge_when && !question.judge_at;
    }
    const auto asked = asked_at(question, state);
    if (question.judge_when && asked && *asked <= world.now())
      judges = evaluator.holds(*question.judge_when, happening);
    if (!judges) continue;
    state.judged = world.now();
    state.right = right_options(question, *plan_, evaluator, happening);
  }
}

}  // namespace orrery::sim
