// A seed's shape follows from its number, so that every range of seeds has the same mix.
#include "sim/scenario/seed_shapes.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "sim/language/text_values.hpp"
#include "sim/scenario/binding.hpp"
#include "sim/scenario/generate_parts.hpp"
#include "sim/scenario/variable_length.hpp"

namespace orrery::scenario {
namespace {

/// Most bugs show within these, and soonest under all faults at once.
constexpr std::uint64_t unshaped_seeds = 20;
/// Each group of this many consecutive seeds of unmodified binaries shares out the chances.
constexpr std::uint32_t seeds_per_group = 5;

std::span<JsonValue> list_at(JsonValue& root, std::string_view key) {
  JsonValue* const list = root.members.value_of(key);
  return list == nullptr ? std::span<JsonValue>() : list->items;
}

/// In parts per billion. Nothing if the chance is missing or invalid, or leaves the seed no choice.
std::optional<std::uint32_t> open_chance(const JsonValue& entry) {
  const JsonValue* const value = given(entry, "chance");
  ErrorList reported_later;
  const std::uint32_t chance = value == nullptr ? 0 : Reader(reported_later).chance(*value).value_or(0);
  return chance > 0 && chance < sim::billion ? std::optional(chance) : std::nullopt;
}

/// The entry stays in the list, because others may name it. It also stays optional, or this run would owe its effect.
void decide_chance(JsonValue& entry, bool is_in_run) {
  entry.members.value_of("chance")->text = is_in_run ? "0.9999" : "0";
}

/// Null for an operation or another action that breaks nothing, and for an invalid one.
const sim::FaultKind* breaking_kind(const JsonValue& fault) {
  const std::vector<FoundVerb> verbs = verbs_of(fault);
  return verbs.size() == 1 && !verbs.front().spec->is(sim::FaultKind::benign) ? verbs.front().spec : nullptr;
}

/// Whether it may start at any time, and any number of times.
bool has_free_timing(const JsonValue& fault) {
  const auto is_given = [&](std::string_view key) { return given(fault, key) != nullptr; };
  const std::optional<Spread> every = time_in(fault, "every");
  return every && every->kind() == Spread::Kind::exponential &&
         std::ranges::none_of(std::array{"from", "after", "until"}, is_given);
}

// --- Stratified chances

/// Latin hypercube sampling. Each entry keeps its chance and is independent of the others, but one with a chance of 0.2
/// is in exactly one seed of each group. So a few seeds try everything, which matters if a seed takes seconds.
void stratify_chances(JsonValue& root, std::uint64_t seed) {
  const Sampler group = Sampler((seed - 1) / seeds_per_group)["strata"];
  constexpr std::uint32_t stratum_size = sim::billion / seeds_per_group;
  for (const std::string_view list : {"faults", "workload"})
    for (JsonValue& entry : list_at(root, list)) {
      const std::optional<std::uint32_t> chance = open_chance(entry);
      if (!chance) continue;
      const Sampler own = group[list][element_name(entry)];
      const std::uint64_t stride = 1 + own["stride"].below(seeds_per_group - 1);  // the size of a group is prime
      const std::uint64_t stratum =
          (own["first"].below(seeds_per_group) + (seed - 1) % seeds_per_group * stride) % seeds_per_group;
      decide_chance(entry, stratum * stratum_size + own["within"].below(stratum_size) < *chance);
    }
}

// --- One fault

/// Each verb is equally likely, however many entries it has. The fault comes early, so the load goes on long after it.
void keep_one_fault(std::span<JsonValue> faults, const Sampler& random, Duration period) {
  std::map<sim::Verb, std::vector<JsonValue*>> by_verb;
  for (JsonValue& fault : faults)
    if (const sim::FaultKind* const kind = breaking_kind(fault); kind != nullptr && open_chance(fault)) {
      by_verb[kind->verb].push_back(&fault);
      decide_chance(fault, false);
    }
  if (by_verb.empty()) return;
  JsonValue& fault = *random["fault"].one_of(std::next(by_verb.begin(), random["verb"].below(by_verb.size()))->second);
  decide_chance(fault, true);
  if (!has_free_timing(fault)) return;
  for (const std::string_view key : {"every", "times"}) fault.members.erase(key);
  supply(fault, "at", json_string(sim::text_of(Spread::uniform(Duration(0), period / 2))));
}

}  // namespace

void shape_seed(JsonValue& root, const System& system, std::uint64_t seed) {
  const Duration period = written_fault_period(root).value_or(Duration(0));
  if (seed > unshaped_seeds && seed % 4 == 3 && period > Duration(0))
    keep_one_fault(list_at(root, "faults"), Sampler(seed)["shape"], period);
  if (system.runs_programs) stratify_chances(root, seed);
}

}  // namespace orrery::scenario
