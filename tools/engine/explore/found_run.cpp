// Every counterexample is verified by loading and running it as a user would.
#include "tools/engine/explore/found_run.hpp"

#include <optional>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/explore/mover.hpp"
#include "sim/run/run.hpp"
#include "sim/shrink/trials.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/formatting.hpp"
#include "tools/engine/executor/lost_run.hpp"
#include "tools/engine/executor/run_here.hpp"
#include "tools/engine/executor/shared_memory.hpp"
#include "tools/engine/executor/supervised_search.hpp"
#include "tools/engine/shrink/act_steps.hpp"
#include "tools/engine/shrink/attempt.hpp"
#include "tools/engine/shrink/recorded.hpp"

namespace orrery::tools {
namespace {

/// Runs trials in this process, which is safe if the search has executed the same steps. If it was stopped before a
/// fatal one, each trial is first made in a child process.
class CounterexampleTrials final : public sim::Trials {
 public:
  [[nodiscard]] sim::TrialProgress& progress() override { return *progress_; }

 private:
  [[nodiscard]] const std::string* take(const std::function<void()>& work) override {
    std::optional<Death> death;
    if (sim::crash_context->fatal_milestone != 0)
      death = supervise([&](Channel&) { work(); }, [](char, std::string_view) {}, limits_after_death());
    if (!death) {
      work();
      return nullptr;
    }
    death_ = death->timed_out() ? hang : fmt::format("{}", fmt::join(signature_of(*death), ": "));
    return &death_;
  }
  SharedMemory<sim::TrialProgress> progress_;
  std::string death_;
};

/// Clients are numbered in the order in which a file names them, and some algorithms depend on those numbers.
Json with_all_clients(const SearchStart& start, Json file) {
  for (const NodeId client : start.plan.system_setup.clients) {
    const auto own = std::ranges::find(start.budget.asks, client, &explore::Ask::client);
    if (own == start.budget.asks.end()) continue;
    const std::string& words = start.operations.at(static_cast<std::size_t>(own - start.budget.asks.begin()));
    file["workload"].push_back(idle_client(start.world.name(client), words));
  }
  return file;
}

sim::Plan plan_of(const SearchStart& start, const Json& file) {
  return scenario::load("the counterexample", file.dump(), std::span(&start.plan.system, 1)).front();
}

}  // namespace

FoundRun found_run(const SearchStart& start, std::span<const explore::Act> acts, const std::string& from) {
  Json file = start.document;
  for (const explore::Act& act : acts) {
    add_act(file, start.plan, act);
    if (act.move.kind != explore::Move::Kind::ask) continue;
    file["steps"].back()["op"] = start.operations.at(act.move.what);
    if (start.equivalence.timeless) file["steps"].back()["timeout"] = print_duration(explore::endless_patience);
  }
  CounterexampleTrials trials;
  sim::RunResult result;
  const auto failure_of_file = [&] {
    const std::string* const death =
        trials.run([&] { result = run_here(plan_of(start, file), spec_of(start.plan)).result; });
    return death == nullptr ? failure_of(result) : sim::Failure{{}, {}, *death};
  };
  sim::Failure failure = failure_of_file();
  if (failure == sim::Failure() && !start.budget.asks.empty()) {
    file = with_all_clients(start, std::move(file));
    failure = failure_of_file();
  }
  if (failure == sim::Failure())
    throw Defect(
        fmt::format("{}: the search found a failing run, but the scenario written for it does not fail: {}\n{}", from,
                    result.failure, formatted(from, file.dump())));
  FoundRun found;
  found.claim = what_broke(failure);
  found.ends_process = !failure.death.empty();
  found.summary = summary_of_failure(plan_of(start, file), trials);
  for (const std::string& entry : start.plan.implied_checks) file["check"].push_back(entry);
  found.steps = file["steps"].size() - start.document["steps"].size();
  file["name"] = fmt::format("{}, found by model checking {}", found.claim, from.substr(from.rfind('/') + 1));
  file["about"] = found.summary.text;
  file["origin"] = {{"scenario", from}, {"strategy", "explore"}, {"build", build_name()}};
  record_failure(file, failure);
  found.text = formatted(from, file.dump());
  return found;
}

}  // namespace orrery::tools
