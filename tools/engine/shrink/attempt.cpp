// The final test of every result is to load the file and run it like any other scenario.
#include "tools/engine/shrink/attempt.hpp"

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "sim/shrink/act_passes.hpp"
#include "tools/base/console/text.hpp"
#include "tools/engine/shrink/act_steps.hpp"

namespace orrery::tools {
namespace {

using sim::Failure;

/// The operation with the keys x and y and the values 1 to 3, as far as it accepts them.
std::vector<Message> plain_commands(const System& system, const Message& command) {
  const std::vector<std::string> words = operation_words(system, command).value();
  const auto spec = std::ranges::find(system.operations, words.front(), &OperationSpec::name);
  const std::vector<std::string_view> usage = sim::words_in(spec->usage, " ");
  std::vector<Message> commands;
  try {
    for (const char* key : {"x", "y"})
      for (const char* value : {"1", "2", "3"}) {
        std::vector<std::string_view> arguments;
        for (std::size_t i = 1; i < words.size(); ++i)
          arguments.emplace_back(i < usage.size() && usage[i].starts_with("KEY") ? key : value);
        commands.push_back(spec->parse(arguments));
      }
  } catch (const OperationError&) {  // those before are still tried
  }
  return commands;
}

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

void record_failure(Json& file, const Failure& failure) {
  file.erase("expect");
  // A failed ENSURE has no claim, because "crash" would not tell it from another one.
  if (!failure.claim.empty() || !failure.death.empty()) file["origin"]["claim"] = what_broke(failure);
  if (failure.death.empty()) file["origin"]["violates"] = what_broke(failure);
}

Attempt::Attempt(const Task& task, Draft draft, Care care)
    : task_(task),
      draft_(std::move(draft)),
      best_({.goal = sim::BestRun::Goal::fewest_steps,
             .failure = task.recorded.failure,
             .boot = std::bind_front(&Attempt::boot, this),
             .is_out_of_time = task.out_of_time,
             .is_acceptable =
                 [this, care](const sim::Counterexample& run) {
                   return care == Care::at_the_end || is_original_failure(run);
                 }},
            task.acceptance.budget().replays()) {}

std::optional<sim::ActReplay> Attempt::boot(const sim::ReplaySetup& setup, std::span<const explore::Act> boots) const {
  task_.acceptance.budget().charge(events_per_load);
  const std::optional<sim::Plan> plan =
      setup.servers < task_.acceptance.servers_min() ? std::nullopt : draft_.plan(setup);
  if (!plan) return std::nullopt;
  try {
    return sim::ActReplay(world_after_boots(*plan, task_.request.seed, boots));
  } catch (const OptionError&) {
    return std::nullopt;
  }
}

bool Attempt::start_from(const sim::Counterexample& start) {
  return best_.adopt(best_.attempt(start.setup, start.acts)) && is_original_failure(run());
}

bool Attempt::start_near(const sim::Counterexample& near, std::uint64_t round) {
  return sim::search_causes(best_, *task_.recorded.plan.system, near, round);
}

bool Attempt::shorten(bool backwards) {
  constexpr std::size_t steps_max = 1'000;  // nobody reads more, and writing and verifying them takes long
  is_minimal_ = sim::minimize_steps(best_, *task_.recorded.plan.system, backwards);
  if (best_.length() > steps_max) return false;
  shorten_operations();
  if (!is_original_failure(run())) return false;
  written_ = written();
  if (!accepted(written_)) return true;
  leave_out_members();
  leave_out_steps();
  return true;
}

Rank Attempt::rank() const {
  return {written_["steps"].size(), run().setup.nodes(), best_.size_of(run()).second, written_.dump().size()};
}

std::optional<Candidate> Attempt::candidate() const {
  std::optional<Candidate> result = accepted(written_);
  if (result) result->minimal = is_minimal_;
  return result;
}

/// Whether the run fails for the original reason, and passes without the mutants if the failure needs them.
bool Attempt::is_original_failure(const sim::Counterexample& run) {
  const Acceptance& acceptance = task_.acceptance;
  if (!plans_.plan || plans_.setup != run.setup) {
    acceptance.budget().charge(2 * events_per_load);
    plans_ = {run.setup, draft_.plan(run.setup),
              acceptance.needs_mutants() ? draft_.without_mutants().plan(run.setup) : std::nullopt};
  }
  return plans_.plan && acceptance.accepts(*plans_.plan, plans_.fixed, task_.request.seed, run.acts);
}

/// REQUIRES: the best run was verified last.
Json Attempt::written() const {
  Json file = draft_.file(run(), plans_.plan.value(), about_file(task_.request, task_.recorded.failure));
  // With this expectation an impossible step is not skipped.
  if (const Failure& failure = task_.recorded.failure; failure.death.empty())
    file["expect"] = {{"violates", what_broke(failure)}};
  return file;
}

/// Replaces keys with x and other arguments with 1, where the failure still occurs.
void Attempt::shorten_operations() {
  for (std::size_t i = 0; i < best_.length() && !task_.out_of_time(); ++i) {
    if (!best_.acts()[i].is(explore::Move::Kind::ask)) continue;
    sim::Acts acts = best_.acts();
    for (const Message& command : plain_commands(*task_.recorded.plan.system, acts[i].command)) {
      acts[i].command = command;
      if (command == best_.acts()[i].command || best_.change(best_.setup(), acts)) break;
    }
  }
}

/// Removes the options, mutants and properties that the failure does not need.
void Attempt::leave_out_members() {
  for (const std::string& path : draft_.removable()) {
    if (task_.out_of_time()) return;
    const Draft before = draft_;
    draft_.remove(path);
    if (Json fewer = written(); accepted(fewer))
      written_ = std::move(fewer);
    else
      draft_ = before;
  }
}

/// With fewer options the failure may need fewer steps, so the file itself is tried without each of them.
void Attempt::leave_out_steps() {
  sim::Halving halving(written_["steps"].size(), {.longest = 1, .enough = 1, .repeats = true});
  while (const std::optional<sim::Halving::Chunk> chunk = halving.chunk()) {
    if (task_.out_of_time()) {
      is_minimal_ = false;
      return;
    }
    Json fewer = written_;
    fewer["steps"].erase(chunk->begin);
    if (fewer["steps"].empty() || !accepted(fewer)) {
      halving.kept();
      continue;
    }
    written_ = std::move(fewer);
    halving.removed(written_["steps"].size());
  }
}

}  // namespace orrery::tools
