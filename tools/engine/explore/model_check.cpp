// The result holds no world, only values, so that it can leave the process of the search.
#include "tools/engine/explore/model_check.hpp"

#include <chrono>
#include <tuple>

#include <fmt/format.h>

#include "sim/plan/doubts.hpp"
#include "sim/trace/own_bytes.hpp"
#include "sim/world/event_text.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/input/moment.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/engine/executor/crash_stack.hpp"
#include "tools/engine/executor/remarks_members.hpp"
#include "tools/engine/executor/supervised_search.hpp"
#include "tools/engine/explore/frozen.hpp"
#include "tools/engine/explore/rare_search.hpp"
#include "tools/engine/explore/search_verdict.hpp"
#include "tools/engine/replay/origin.hpp"

namespace orrery::tools {
namespace {

/// For trace::ByteWriter. A binding stops compiling when its type gets another member.
struct ModelCheckParts : RemarksMembers {
  using RemarksMembers::of;

  static auto of(SearchScope& x) {
    auto& [seed, start, order, depth, size, terms, budget, instant_disks, operations, checked, unchecked, merging] = x;
    return std::tie(seed, start, order, depth, size, terms, budget, instant_disks, operations, checked, unchecked,
                    merging);
  }
  static auto of(SearchCounts& x) {
    auto& [states, waiting, transitions, left_out, events, levels, bytes, on_disk, resumed, checkers] = x;
    return std::tie(states, waiting, transitions, left_out, events, levels, bytes, on_disk, resumed, checkers);
  }
  static auto of(RareSearches& x) {
    auto& [seeds, points, failing_seeds, property] = x;
    return std::tie(seeds, points, failing_seeds, property);
  }
  static auto of(FailureSummary& x) {
    auto& [text, ending, key_events] = x;
    return std::tie(text, ending, key_events);
  }
  static auto of(FoundRun& x) {
    auto& [text, claim, summary, steps, ends_process] = x;
    return std::tie(text, claim, summary, steps, ends_process);
  }
  static auto of(ModelCheck& x) {
    auto& [target, end, scope, counts, sampling_walks, rare, found, is_shortest, file, wall_ns, evidence, obligations,
           why_not_saved] = x;
    return std::tie(target, end, scope, counts, sampling_walks, rare, found, is_shortest, file, wall_ns, evidence,
                    obligations, why_not_saved);
  }
  static auto of(std::pair<std::string, std::string>& x) { return std::tie(x.first, x.second); }
};

/// The name for a counterexample, such as `leader-crash-election_safety`.
std::string found_name(const sim::Plan& plan, const std::string& claim) {
  std::string stem = plan.file.substr(plan.file.rfind('/') + 1);
  stem = stem == "-" ? "explored" : stem.substr(0, stem.rfind(".json"));
  if (!plan.variant.empty()) stem += "-" + plan.variant;
  return fmt::format("{}-{}.json", stem, sim::is_handler_failure(claim) ? "crash" : claim.substr(claim.rfind('.') + 1));
}

std::vector<std::string> properties_of(const SearchStart& start, bool judged) {
  std::vector<std::string> names;
  const auto add = [&](std::string_view name, ClaimKind kind) {
    if (kind != ClaimKind::sometimes && (kind != ClaimKind::eventually) == judged) names.emplace_back(name);
  };
  for (const sim::ClaimReport& claim : start.world.claims())
    if (!claim.ignored) add(claim.info.name, claim.info.kind);
  for (const sim::WrittenClaim& claim : start.plan.written_claims) add(claim.id, claim.claim_kind());
  if (!judged)
    for (const sim::WrittenClaim& claim : start.left_out) names.push_back(claim.id);
  return names;
}

SearchScope scope_of(const SearchStart& start, const SearchLimits& limits, const Exploration& exploration) {
  SearchScope scope{.seed = start.plan.seed,
                    .start = start.world.now(),
                    .order = limits.order,
                    .depth = limits.depth,
                    .size = size_text(start.world, start.budget),
                    .terms = start.budget.terms,
                    .budget = start.budget.most,
                    .instant_disks = start.budget.instant_disks,
                    .checked = properties_of(start, true),
                    .unchecked = properties_of(start, false),
                    .merging = start.equivalence};
  scope.merging.facts = nullptr;  // it is valid only in this process
  scope.merging.ignores_order = exploration.ignored_order;
  for (std::size_t i = 0; i < start.operations.size(); ++i)
    scope.operations.emplace_back(start.world.name(start.budget.asks[i].client), start.operations[i]);
  return scope;
}

void add_search(const SearchStart& start, const SearchLimits& limits, const Exploration& exploration,
                ModelCheck& result) {
  result.end = exploration.end;
  result.scope = scope_of(start, limits, exploration);
  result.counts = exploration.counts;
  result.sampling_walks = exploration.sampling_walks;
  result.is_shortest = exploration.is_shortest;
  result.evidence = exploration.counts.checkers.evidence;
  if (exploration.end == Exploration::End::found) {
    result.found = found_run(start, exploration.acts, result.target);
    return;
  }
  if (!exploration.counts.checkers.any_checked && limits.order != explore::Order::walks)
    result.evidence.checks_after_fault = 0;
  result.obligations = obligations_of(start, limits, exploration);
}

/// Goes from seed to seed until a search finds a violation or time runs out.
void search_from_rare_points(const ModelCheckRequest& request, const SearchLimits& limits, ModelCheck& result) {
  const auto begin = std::chrono::steady_clock::now();
  RareSearches& rare = result.rare.emplace();
  SearchCounts all;
  std::uint64_t seed = request.scenario.plan.seed;
  for (SearchLimits left = limits; !limits.interrupted() && left.time.count() > 0; ++seed) {
    RareSearch one = search_rare_moments(request.scenario, seed, request.start, left, request.rare_order);
    ++rare.seeds;
    rare.points += one.moments;
    all.states += one.states;
    all.events += one.events;
    all.checkers.add(one.checkers);
    if (one.found) {
      SearchCounts& counts = one.found->exploration.counts;
      std::tie(counts.states, counts.events, counts.checkers) = std::tie(all.states, all.events, all.checkers);
      rare.property = one.found->claim;
      return add_search(one.found->start, one.found->limits, one.found->exploration, result);
    }
    if (one.run_fails) rare.failing_seeds.push_back(seed);
    left.time = limits.time - std::chrono::ceil<std::chrono::milliseconds>(std::chrono::steady_clock::now() - begin);
  }
  result.end = limits.interrupted() ? Exploration::End::interrupted : Exploration::End::time;
  result.counts = all;
  result.evidence = all.checkers.evidence;
  result.obligations = {
      unfinished_search({"unchecked.states", DoubtKind::unfinished,
                         fmt::format("no violation in {} explored from {} of {}", counted(all.states, "state"),
                                     counted(rare.points, "starting point"), counted(rare.seeds, "seed")),
                         fmt::format("continue with --seed {}", seed)})};
}

ModelCheck model_check_here(const ModelCheckRequest& request) {
  const InterruptWatch watch;
  SearchLimits limits = request.limits;
  limits.interrupted = InterruptWatch::interrupted;
  ModelCheck result{.target = label_of(request.scenario.plan)};
  const auto begin = std::chrono::steady_clock::now();
  if (request.from_rare_points) {
    search_from_rare_points(request, limits, result);
  } else {
    const SearchStart start = start_of(request.scenario, request.start);
    add_search(start, limits, explore_from(start, limits), result);
  }
  result.wall_ns =
      static_cast<std::uint64_t>(std::chrono::nanoseconds(std::chrono::steady_clock::now() - begin).count());
  if (request.on_search_end) request.on_search_end();
  return result;
}

ModelCheck model_check_supervised(const ModelCheckRequest& request) {
  ProcessLimits limits = event_limits();
  limits.forwards_signals = true;
  limits.on_output = request.on_output;
  const auto search = [&] { return trace::to_bytes<ModelCheckParts>(model_check_here(request)); };
  return trace::from_bytes<ModelCheckParts, ModelCheck>(supervised_search(search, limits));
}

}  // namespace

void ModelCheckRequest::start_at(const std::string& point) {
  constexpr std::uint64_t states_at_rare_point = 5'000;
  start.at_end = point == "end";
  from_rare_points = point == "rare";
  if (from_rare_points && limits.states == SearchLimits().states) limits.states = states_at_rare_point;
  if (point.empty() || from_rare_points || start.at_end) return;
  if (point.front() >= '0' && point.front() <= '9') start.at = moment_of("--at", point).time;
  if (!start.at)
    throw BadInput(fmt::format(R"(--at: expected a time such as 12s, "end" or "rare", found "{}")", visible(point)));
}

std::string written_start(const scenario::Scenario& scenario) {
  const scenario::JsonValue plain = scenario::resolved(scenario);
  const scenario::JsonValue* const own = plain.find("explore");
  return own != nullptr && own->find("at") != nullptr ? own->find("at")->text : "";
}

Tally ModelCheck::tally() const {
  Tally tally{.evidence = evidence};
  for (const Obligation& each : obligations) tally.add_overall(each);
  if (found)
    tally.add_disproved(sim::obligation_id(sim::topics::property, found->claim), found->claim + " is violated");
  return tally;
}

ModelCheck model_check(const ModelCheckRequest& request) {
  ModelCheck result = is_under_debugger() ? model_check_here(request) : model_check_supervised(request);
  if (!result.found) return result;
  std::string file = request.file;
  if (file.empty()) file = free_failure_path(found_name(request.scenario.plan, result.found->claim));
  try {
    const OriginalScenario original =
        original_of(request.scenario, spec_of(request.scenario.plan, request.overrides), {});
    write_output(file, OutputKind::saved_failure, with_original(result.found->text, original));
    result.file = std::move(file);
  } catch (const BadInput& error) {
    if (!request.file.empty()) throw;
    result.why_not_saved = error.what();
  }
  return result;
}

}  // namespace orrery::tools
