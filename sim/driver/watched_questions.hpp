// Exercise questions that a condition triggers or answers. They are evaluated in the event that makes the condition
// true, so the correct answer always comes from the run itself. A component of the fault injector.
#pragma once

#include <cstddef>
#include <memory>
#include <utility>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/plan/question.hpp"
#include "sim/scripting/evaluate.hpp"

namespace orrery::sim {

/// The options that hold now, by position.
[[nodiscard]] std::vector<std::size_t> right_options(const Question& question, const Plan& plan,
                                                     const Evaluator& evaluator, const Director::Happening& happening);

class WatchedQuestions {
 public:
  explicit WatchedQuestions(std::shared_ptr<const Plan> plan)
      : plan_(std::move(plan)), states_(plan_->questions.size()) {}

  /// After every event.
  void watch(const World& world, const RunState& run, const Director::Happening& happening);
  /// In the order of Plan::questions. Questions that depend only on time are not evaluated here.
  [[nodiscard]] const std::vector<QuestionState>& states() const { return states_; }

 private:
  std::shared_ptr<const Plan> plan_;
  std::vector<QuestionState> states_;
};

}  // namespace orrery::sim
