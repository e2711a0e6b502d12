// Everything here is a sum, a least or a sorted list, so that order can't be seen in it.
#include "tools/engine/verdict/report.hpp"

#include <algorithm>
#include <cmath>
#include <set>

#include <fmt/format.h>

#include "algorithms/process/assertion_names.hpp"
#include "algorithms/process/sorting.hpp"
#include "sim/language/words.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/engine/signature/cause.hpp"
#include "tools/engine/signature/deduplication.hpp"
#include "tools/engine/verdict/coverage_points.hpp"

namespace orrery::campaign {
namespace {

/// How many its representative needs.
std::size_t kinds_of_fault(const Group& group) {
  return cause_in_signature(group.failure.signature).value_or(FailureCause()).faults.size();
}

/// Whether `a` is the more telling of two failures of one group.
bool more_telling(const Group& a, const Group& b) {
  if (kinds_of_fault(a) != kinds_of_fault(b)) return kinds_of_fault(a) < kinds_of_fault(b);
  return std::tie(a.failure.events, a.seed, a.scenario) < std::tie(b.failure.events, b.seed, b.scenario);
}

void join(Group& into, const Group& other) {
  const std::uint64_t seeds = into.seeds + other.seeds;
  const bool known = into.known || other.known;
  std::map<std::string, FailureSignature> signatures = std::move(into.signatures);
  for (const auto& [id, signature] : other.signatures) {
    FailureSignature& own = signatures[id];
    own.parts = signature.parts;
    own.seeds += signature.seeds;
  }
  if (more_telling(other, into)) into = other;
  into.signatures = std::move(signatures);
  into.seeds = seeds;
  into.known = known;
}

/// A signature's id begins with its property: one group may have signatures of several.
std::string_view claim_of(std::string_view signature_id) { return signature_id.substr(0, signature_id.rfind('-')); }

bool are_alike(const Group& a, const Group& b) {
  return std::ranges::any_of(a.signatures, [&](const auto& one) {
    return std::ranges::any_of(b.signatures, [&](const auto& other) {
      return claim_of(one.first) == claim_of(other.first) &&
             look_alike(claim_of(one.first), one.second.parts, other.second.parts);
    });
  });
}

/// The id of the signature that was seen most often, of these the least.
std::string telling_id(const Group& group) {
  return std::ranges::max_element(group.signatures,
                                  [](const auto& a, const auto& b) { return a.second.seeds < b.second.seeds; })
      ->first;
}

/// A failure may need a further kind of fault by chance, so it joins a simpler group that explains it. Unlike
/// are_alike(), this does not link two groups that both explain a third.
void join_explained(std::vector<Group>& groups) {
  const auto order = [](const Group& each) { return std::tuple(kinds_of_fault(each), ~each.seeds, telling_id(each)); };
  sort_stably(groups, {}, order);
  std::vector<Group> kept;
  for (Group& group : groups) {
    const auto bug = std::ranges::find_if(kept, [&](const Group& each) {
      return each.failure.claim == group.failure.claim &&
             explains(each.failure.claim, each.failure.signature, group.failure.signature);
    });
    if (bug == kept.end())
      kept.push_back(std::move(group));
    else
      join(*bug, group);
  }
  groups = std::move(kept);
}

bool comes_before(const FailedSeed& a, const FailedSeed& b) {
  return std::tie(a.seed, a.scenario) < std::tie(b.seed, b.scenario);
}

void take_telling(std::optional<ShownTally::Seed>& telling, const std::optional<ShownTally::Seed>& other) {
  if (!other) return;
  if (!telling || std::tie(other->events, other->seed) < std::tie(telling->events, telling->seed)) telling = other;
}

void add_shown(ShownTally& tally, const SeedRecord& record) {
  if (!record.shown || record.shown->empty()) return;
  ++tally.seeds;
  if (record.mutations.empty()) take_telling(tally.telling, ShownTally::Seed{record.seed, record.events});
}

void take_most(std::optional<Choices>& most, const std::optional<Choices>& choices) {
  if (!choices) return;
  if (!most) most.emplace();
  most->chains = std::max(most->chains, choices->chains);
  most->steps = std::max(most->steps, choices->steps);
}

void join(ScenarioTally& into, const ScenarioTally& other) {
  take_most(into.choices, other.choices);
  add_explored(into.explored, other.explored);
  into.join(other);
  into.measurements.join(other.measurements);
  into.reached_by.insert(other.reached_by.begin(), other.reached_by.end());
  into.shown.seeds += other.shown.seeds;
  take_telling(into.shown.telling, other.shown.telling);
  into.events += other.events;
  into.simulated_ns += other.simulated_ns;
  into.digest.low += other.digest.low;
  into.digest.high += other.digest.high;
  for (const auto& [name, seeds] : other.coverage_points) into.coverage_points[name] += seeds;
}

[[noreturn]] void not_of_one(const std::string& a, const std::string& b, std::string_view what) {
  throw tools::BadInput(fmt::format("{} and {} are not shards of the same campaign: {} differs", a, b, what));
}

void check_same(const std::pair<std::string, Report>& a, const std::pair<std::string, Report>& b) {
  const auto same = [&](const auto& left, const auto& right, std::string_view what) {
    if (left != right) not_of_one(a.first, b.first, what);
  };
  same(a.second.build, b.second.build, "the build");
  same(a.second.strategy.kind, b.second.strategy.kind, "the strategy");
  same(a.second.strategy.depth, b.second.strategy.depth, "the PCT depth");
  same(a.second.seeds, b.second.seeds, "the range of seeds");
  same(a.second.overrides, b.second.overrides, "a command-line override");
  same(a.second.limits, b.second.limits, "the limit per seed");
  same(a.second.require_sometimes, b.second.require_sometimes, "--require-sometimes");
  same(a.second.shard.of, b.second.shard.of, "the number of shards");
  same(a.second.scenarios.size(), b.second.scenarios.size(), "the number of scenarios");
  for (std::size_t i = 0; i < a.second.scenarios.size(); ++i) {
    same(a.second.scenarios[i].label(), b.second.scenarios[i].label(), "a scenario");
    same(a.second.scenarios[i].mutants, b.second.scenarios[i].mutants, "a mutant");
  }
  if (!a.second.contents.empty() && !b.second.contents.empty())
    same(a.second.contents, b.second.contents, "the content of a scenario file");
}

void check_complete(const std::vector<std::pair<std::string, Report>>& named) {
  std::map<std::uint64_t, std::string> seen;
  for (const auto& [name, report] : named) {
    const auto [place, fresh] = seen.emplace(report.shard.index, name);
    if (!fresh)
      throw tools::BadInput(
          fmt::format("{} and {} are both shard {}/{}", place->second, name, report.shard.index, report.shard.of));
  }
  for (std::uint64_t i = 1; i <= named.front().second.shard.of; ++i)
    if (!seen.contains(i))
      throw tools::BadInput(fmt::format("the report of shard {}/{} is missing", i, named.front().second.shard.of));
}

}  // namespace

std::string ScenarioTally::label() const {
  std::string label = file;
  if (!variant.empty()) label += "#" + variant;
  if (!sweep.empty()) label += fmt::format(" [{}]", sweep);
  return label;
}

ScenarioTally empty_tally(const sim::Plan& plan) {
  ScenarioTally tally;
  tally.file = plan.file;
  tally.name = plan.name;
  tally.variant = plan.variant;
  tally.sweep = plan.sweep;
  tally.system = plan.system->name;
  tally.mutants = plan.mutants;
  tally.runs_once = plan.campaign_role == sim::CampaignRole::once;
  return tally;
}

double pct_bound(const Choices& choices, std::uint32_t depth) {
  return 1 / (static_cast<double>(choices.chains) *
              std::pow(static_cast<double>(choices.steps), static_cast<double>(depth - 1)));
}

std::string file_stem_of(const std::string& claim) {
  if (!is_assertion(claim)) return claim;
  constexpr std::size_t size_max = 60;
  std::string stem;
  for (const char c : claim.substr(0, size_max))
    if (sim::is_letter(c) || sim::is_digit(c))
      stem += c;
    else if (!stem.ends_with('-'))
      stem += '-';
  if (stem.ends_with('-')) stem.pop_back();
  return stem;
}

std::string group_of(const Failure& failure) {
  const std::string stem = file_stem_of(failure.claim);
  std::uint64_t hash = name_hash(stem);
  for (const std::string& part : failure.signature) hash = mix(hash, name_hash(part));
  return fmt::format("{}-{:06x}", stem, hash >> 40U);
}

void Report::add(const SeedRecord& record) {
  ScenarioTally& tally = scenarios.at(record.scenario);
  tally.add(record);
  tally.measurements.join(record.measurements);
  take_most(tally.choices, record.choices);
  add_explored(tally.explored, record.explored);
  tally.events += record.events;
  tally.simulated_ns += record.simulated_ns;
  tally.digest.low += mix(record.seed, record.digest.low);
  tally.digest.high += mix(record.seed, record.digest.high);
  // The counts are of the seed's own run, but a search from that run may have found the failure.
  const std::string violated = record.failure ? record.failure->claim : record.shown.value_or("");
  if (const auto own = std::ranges::find(record.claims, violated, &SeedRecord::Claim::name);
      own != record.claims.end() && !own->violated)
    ++tally.claims[violated].violated;
  std::size_t point = 0;
  for (auto& [name, count] : tally.coverage_points) count += is_covered(record.coverage_points, point++) ? 1U : 0U;
  add_shown(tally.shown, record);
  if (record.failure) add_to_group(record);
}

Group group_with(const SeedRecord& record) {
  Group group;
  group.id = group_of(*record.failure);
  group.scenario = record.scenario;
  group.seed = record.seed;
  group.outcome = record.outcome;
  group.failure = *record.failure;
  group.digest = record.digest;
  group.mutations = record.mutations;
  group.found = record.found;
  group.seeds = 1;
  group.signatures[group.id] = {record.failure->signature, 1};
  return group;
}

void Report::add_failure(const SeedRecord& record) {
  ++scenarios.at(record.scenario).failed;
  add_to_group(record);
}

void Report::add_to_group(const SeedRecord& record) {
  const Group group = group_with(record);
  const FailedSeed failed{record.scenario, record.seed, group.id, record.failure->events};
  failures.insert(std::upper_bound(failures.begin(), failures.end(), failed, comes_before), failed);
  const auto [place, fresh] = groups.try_emplace(group.id, group);
  if (!fresh) join(place->second, group);
}

void Report::join_groups() {
  std::vector<Group> apart;
  for (auto& [id, group] : groups) {
    Group whole = std::move(group);
    std::erase_if(apart, [&](const Group& other) {
      const bool one = are_alike(whole, other);
      if (one) join(whole, other);
      return one;
    });
    apart.push_back(std::move(whole));
  }
  join_explained(apart);
  groups.clear();
  std::map<std::string, std::string> now;  // ids, by those of single signatures
  for (Group& group : apart) {
    group.id = telling_id(group);
    for (const auto& [id, signature] : group.signatures) now[id] = group.id;
    groups.emplace(group.id, std::move(group));
  }
  for (FailedSeed& each : failures) each.group = now.at(each.group);
}

void Report::put_down_to(const std::string& group, Failure failure) {
  Group moved = std::move(groups.extract(group).mapped());
  moved.id = group_of(failure);
  moved.failure = std::move(failure);
  moved.signatures = {{moved.id, {moved.failure.signature, moved.seeds}}};
  for (FailedSeed& each : failures)
    if (each.group == group) each.group = moved.id;
  const auto [place, fresh] = groups.try_emplace(moved.id, moved);
  if (!fresh) join(place->second, moved);
}

void Report::give_to(const std::string& cause, const std::string& group) {
  const Group given = std::move(groups.extract(group).mapped());
  Group& into = groups.at(cause);
  into.seeds += given.seeds;
  into.known = into.known || given.known;
  into.signatures.insert(given.signatures.begin(), given.signatures.end());
  for (FailedSeed& each : failures)
    if (each.group == group) each.group = cause;
}

std::uint64_t Report::seeds_run() const {
  std::uint64_t sum = 0;
  for (const ScenarioTally& each : scenarios) sum += each.runs;
  return sum;
}

std::uint64_t Report::events() const {
  std::uint64_t sum = 0;
  for (const ScenarioTally& each : scenarios) sum += each.events;
  return sum;
}

bool can_be_repeated(const Group& group) {
  return group.failure.events > 0 && group.outcome != sim::RunOutcome::hang && group.failure.claim != nondeterminism &&
         group.found.empty();
}

std::uint64_t seeds_run_beside(const Report& report, const Group& group) {
  std::set<std::uint64_t> where;
  for (const FailedSeed& each : report.failures)
    if (each.group == group.id) where.insert(each.scenario);
  std::uint64_t sum = 0;
  for (const std::uint64_t scenario : where) sum += report.scenarios[scenario].runs;
  return sum;
}

Report as_far_as_it_went(Report report) {
  if (!report.cut_short) return report;
  for (ScenarioTally& scenario : report.scenarios) {
    for (auto& [name, claim] : scenario.claims)
      if (claim.kind == ClaimKind::sometimes ? claim.reached == 0 : claim.judged == 0) claim.ignored = scenario.runs;
    std::erase_if(scenario.coverage_points, [](const auto& point) { return point.second == 0; });
    std::erase_if(scenario.faults, [](const auto& fault) { return fault.second.fired == 0; });
  }
  return report;
}

tools::FailureRate rate_in_own_scenario(const Report& report, const Group& group) {
  const auto failed = std::ranges::count_if(report.failures, [&](const FailedSeed& each) {
    return each.group == group.id && each.scenario == group.scenario;
  });
  const ScenarioTally& tally = report.scenarios[group.scenario];
  const auto claim = tally.claims.find(group.failure.claim);
  return {static_cast<std::uint64_t>(failed), tally.runs,
          claim != tally.claims.end() && claim->second.judged > claim->second.violated};
}

std::uint64_t clean_seeds_needed(const Report& report, const Group& group) {
  const tools::FailureRate rate = group.found.empty() ? rate_in_own_scenario(report, group) : tools::FailureRate();
  return tools::seeds_to_confirm_fix(tools::trusted_rate(rate, group.seed), 95);
}

Report merged(const std::vector<std::pair<std::string, Report>>& named) {
  if (named.empty()) throw tools::BadInput("nothing to merge: expected the reports of all shards");
  for (const auto& each : named) check_same(named.front(), each);
  check_complete(named);
  Report whole = named.front().second;
  for (std::size_t i = 1; i < named.size(); ++i) {
    const Report& other = named[i].second;
    for (std::size_t s = 0; s < whole.scenarios.size(); ++s) join(whole.scenarios[s], other.scenarios[s]);
    whole.failures.insert(whole.failures.end(), other.failures.begin(), other.failures.end());
    for (const auto& [id, group] : other.groups)
      if (const auto [place, fresh] = whole.groups.try_emplace(id, group); !fresh) join(place->second, group);
    for (const auto& [file, is_fixed] : other.known_files) whole.known_files[file] |= is_fixed;
    whole.interrupted = whole.interrupted || other.interrupted;
    whole.cut_short = whole.cut_short || other.cut_short;
    whole.wall_ns = std::max(whole.wall_ns, other.wall_ns);
    whole.jobs += other.jobs;
    whole.second_chances += other.second_chances;
  }
  whole.join_groups();
  sort_stably(whole.failures, comes_before);
  whole.shard = {};
  return whole;
}

}  // namespace orrery::campaign
