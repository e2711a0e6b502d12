// The final test of every result is to load the file and run it like any other scenario.
#include "tools/engine/shrink/attempt.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "sim/shrink/halving.hpp"
#include "tools/base/console/text.hpp"

namespace orrery::tools {
namespace {

using sim::Failure;
using sim::ReplayStep;

}  // namespace

std::string what_broke(const Failure& failure) {
  if (!failure.claim.empty()) return failure.claim;
  if (failure.death.empty()) return failure.crash;
  return failure.death == hang ? hang : "crash";
}

Json about_file(const ShrinkRequest& request, const Failure& failure) {
  const std::string from = request.target.substr(request.target.rfind('/') + 1);
  const std::uint64_t seed = request.found_at.value_or(request.seed);
  return {{"orrery", 1},
          {"name", fmt::format("{}, shrunk from {} seed {}", what_broke(failure), from, seed)},
          {"about", "to be told"},
          {"origin",
           {{"format", scenario::origin_format},
            {"scenario", request.target},
            {"seed", seed},
            {"strategy", request.picks ? "guided" : word_of(request.strategy.kind)},
            {"build", request.build}}}};
}

void expect_failure(Json& file, const Failure& failure) {
  if (failure.death.empty()) file["expect"] = {{"violates", what_broke(failure)}};
}

Attempt::Attempt(const Task& task, const Start& start, Draft draft, Care care)
    : task_(task),
      replayer_(*task.recorded.plan.system),
      draft_(std::move(draft)),
      shrinker_(
          replayer_, task.acceptance.budget(),
          {[this](const sim::ReplayCast& cast, sim::Shrinker::Luck luck) {
             return cast.servers < task_.acceptance.servers_min() ? std::nullopt : draft_.world(cast, luck);
           },
           [this, care](const sim::ReplayCast& cast, sim::Shrinker::Luck luck, std::span<const ReplayStep> steps) {
             return draft_.can_write(cast, steps) && (care == Care::at_the_end || is_meant(cast, luck, steps));
           }},
          start.cast, start.steps, task.recorded.failure, task.out_of_time, start.luck) {}

bool Attempt::shorten(bool backwards) {
  shrinker_.shorten(backwards);
  shorten_operations();
  if (!is_meant()) return false;
  leave_out_members();
  leave_out_steps();
  return true;
}

Rank Attempt::rank() const {
  return {steps_.size(), shrinker_.cast().nodes(), shrinker_.score(), written_.dump().size()};
}

std::optional<Candidate> Attempt::candidate() const {
  std::optional<Candidate> result = accepted(written_);
  if (result) result->minimal = shrinker_.minimal() && minimal_;
  return result;
}

/// Whether the steps fail for the original reason, and pass without the mutants if the failure needs them.
bool Attempt::is_meant(const sim::ReplayCast& cast, sim::Shrinker::Luck luck, std::span<const ReplayStep> steps) {
  const Acceptance& acceptance = task_.acceptance;
  if (!stage_ || stage_->cast != cast || stage_->luck != luck) {
    acceptance.budget().charge(2 * sim::events_per_load);
    stage_.emplace(Stage{cast, luck, draft_.plan(cast, luck), {}});
    if (acceptance.needs_mutants()) stage_->right = draft_.without_mutants().plan(cast, luck);
  }
  return stage_->plan && acceptance.accepts(*stage_->plan, stage_->right, draft_.seed(), replayer_, steps);
}

Json Attempt::written() const {
  Json file = draft_.file(shrinker_.cast(), steps_, replayer_, about_file(task_.request, task_.recorded.failure));
  expect_failure(file, task_.recorded.failure);
  return file;
}

/// Replaces keys with x and other arguments with 1, where the failure still occurs.
void Attempt::shorten_operations() {
  const System& system = *task_.recorded.plan.system;
  for (std::size_t i = 0; i < shrinker_.steps().size(); ++i) {
    const ReplayStep& step = shrinker_.steps()[i];
    if (step.kind != ReplayStep::Kind::operation) continue;
    if (task_.out_of_time()) return;
    const std::vector<std::string> words = operation_words(system, step.command).value();
    const auto spec =
        std::ranges::find_if(system.operations, [&](const OperationSpec& each) { return each.name == words.front(); });
    bool done = false;
    for (const char* key : {"x", "y"})
      for (const char* value : {"1", "2", "3"}) {
        if (done) continue;
        std::vector<std::string_view> arguments;
        std::size_t at = spec->usage.find(' ');
        for (std::size_t word = 1; word < words.size(); ++word) {
          const bool is_key = at != std::string::npos && spec->usage.compare(at + 1, 3, "KEY") == 0;
          arguments.emplace_back(is_key ? key : value);
          if (at != std::string::npos) at = spec->usage.find(' ', at + 1);
        }
        try {
          const Message command = spec->parse(arguments);
          done = command == step.command || shrinker_.try_command(i, command);
        } catch (const OperationError&) {
          done = true;  // the operation does not accept such arguments
        }
      }
  }
}

/// Removes the options, mutants and properties that the failure does not need.
void Attempt::leave_out_members() {
  steps_ = shrinker_.steps();
  written_ = written();
  if (!accepted(written_)) return;
  for (const std::string& path : draft_.removable()) {
    if (task_.out_of_time()) return;
    const Draft before = draft_;
    draft_.remove(path);
    if (accepted(written()))
      written_ = written();
    else
      draft_ = before;
  }
}

/// Removes steps until no single step can be removed.
void Attempt::leave_out_steps() {
  if (!accepted(written_)) return;
  sim::Halving halving(steps_.size(), {.longest = 1, .enough = 1, .repeats = true});
  while (const std::optional<sim::Halving::Chunk> chunk = halving.chunk()) {
    if (task_.out_of_time()) return;
    Json fewer = written_;
    fewer["steps"].erase(chunk->begin);
    if (fewer["steps"].empty() || !accepted(fewer)) {
      halving.kept();
      continue;
    }
    steps_.erase(steps_.begin() + static_cast<std::ptrdiff_t>(chunk->begin));
    written_ = std::move(fewer);
    halving.removed(steps_.size());
  }
  minimal_ = true;
}

}  // namespace orrery::tools
