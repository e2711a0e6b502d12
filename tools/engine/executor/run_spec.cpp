// A campaign sends a spec for every seed, so the JSON form is kept short.
#include "tools/engine/executor/run_spec.hpp"

#include <utility>

#include <fmt/format.h>

#include "tools/base/console/shell_path.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/moment.hpp"
#include "tools/base/input/strategy_words.hpp"

namespace orrery::tools {
namespace {

using SpecJson = trace::Json;

/// Calls `visit(option, values)` for each list of overrides.
template <class MaybeConstOverrides, class Visit>
void for_each_override(MaybeConstOverrides& overrides, const Visit& visit) {
  visit("--set", overrides.set);
  visit("--sweep", overrides.sweep);
  visit("--mutant", overrides.mutants);
  visit("--fault", overrides.faults);
}

SpecJson picks_to_json(const sim::FaultPicks& picks) {
  SpecJson choices = SpecJson::array();
  for (const auto& [key, answer] : picks.picks) {
    const auto& [site, at] = key;
    choices.push_back({site, at.subject, at.type, at.time.count(), at.repetition, at.rank, at.ranks, answer});
  }
  SpecJson sites = SpecJson::array();
  for (const auto& [site, name] : picks.sites) sites.push_back(SpecJson::array({site, name}));
  return {{"seed", picks.seed}, {"sites", std::move(sites)}, {"choices", std::move(choices)}};
}

sim::FaultPicks picks_from_json(const SpecJson& json) {
  sim::FaultPicks picks;
  picks.seed = json.at("seed");
  for (const SpecJson& site : json.at("sites")) picks.sites[site[0].get<std::uint64_t>()] = site[1].get<std::string>();
  for (const SpecJson& row : json.at("choices")) {
    const sim::PickAddress at{row[1], row[2], Duration(row[3].get<std::int64_t>()), row[4], row[5], row[6]};
    picks.picks[{row[0].get<std::uint64_t>(), at}] = row[7];
  }
  return picks;
}

}  // namespace

RunSpec spec_of(const sim::Plan& plan, Overrides overrides) {
  overrides.seed.reset();
  return {{plan.variant.empty() ? plan.file : plan.file + "#" + plan.variant, plan.sweep, std::move(overrides)},
          plan.seed};
}

RunSpec spec_of(const sim::Plan& plan, std::uint64_t seed, const sim::RunLimits& limits) {
  return spec_of(plan, {}, {seed, {}}, limits);
}

RunSpec spec_of(const sim::Plan& plan, const sim::Strategy& strategy, const sim::Attempt& attempt,
                const sim::RunLimits& limits) {
  RunSpec spec = spec_of(plan);
  spec.seed = attempt.seed;
  spec.strategy = strategy;
  spec.mutations = attempt.mutations;
  spec.limits = limits;
  return spec;
}

sim::RunLimits limits_until(const std::string& until) {
  sim::RunLimits limits;
  if (until.empty()) return limits;
  const Moment moment = moment_of("--until", until);
  limits.until_event = moment.event;
  limits.until_time = moment.time;
  return limits;
}

std::vector<std::string> override_words(const Overrides& overrides) {
  std::vector<std::string> words;
  for_each_override(overrides, [&](const char* option, const std::vector<std::string>& values) {
    for (const std::string& value : values) words.insert(words.end(), {option, value});
  });
  return words;
}

std::string reproduction_command(const RunSpec& spec, std::optional<std::uint32_t> runs) {
  std::string command = fmt::format("{} run {} {}", program_name(), shell_target(spec.source.target),
                                    runs ? fmt::format("--runs {}", *runs) : fmt::format("--seed {}", spec.seed));
  for (const std::string& word : override_words(spec.source.overrides)) command += " " + shell_word(word);
  if (!spec.source.sweep_point.empty()) command += " -k " + shell_word(fmt::format("[{}]", spec.source.sweep_point));
  if (spec.limits.until_event) command += fmt::format(" --until {}", *spec.limits.until_event);
  if (spec.limits.until_time) command += " --until " + print_duration(*spec.limits.until_time);
  if (spec.limits.events != sim::RunLimits().events) command += fmt::format(" --events {}", spec.limits.events);
  if (spec.picks || !spec.mutations.empty())
    return command + " --picks " + shell_word(spec.picks_file.empty() ? "FILE" : spec.picks_file);
  // Without mutations, a run of a guided search is an ordinary run.
  return spec.strategy.kind == sim::StrategyKind::guided ? command : command + strategy_options(spec.strategy);
}

trace::Json spec_to_json(const RunSpec& spec) {
  const sim::RunLimits usual;
  SpecJson json{{"scenario", spec.source.target}, {"seed", spec.seed}};
  if (!spec.source.sweep_point.empty()) json["sweep_point"] = spec.source.sweep_point;
  for_each_override(spec.source.overrides, [&](const char* option, const std::vector<std::string>& values) {
    if (!values.empty()) json[option] = values;
  });
  if (spec.strategy.kind != sim::StrategyKind::random) json["strategy"] = strategy_text(spec.strategy);
  for (const sim::Mutation& each : spec.mutations) json["mutations"].push_back({each.which, each.when, each.seed});
  if (spec.picks) json["picks"] = picks_to_json(*spec.picks);
  if (!spec.picks_file.empty()) json["picks_file"] = spec.picks_file;
  if (spec.limits.events != usual.events) json["events"] = spec.limits.events;
  if (spec.limits.events_at_one_time != usual.events_at_one_time)
    json["events_at_one_time"] = spec.limits.events_at_one_time;
  if (spec.limits.until_event) json["until_event"] = *spec.limits.until_event;
  if (spec.limits.until_time) json["until_ns"] = spec.limits.until_time->count();
  return json;
}

RunSpec spec_from_json(const trace::Json& json) {
  RunSpec spec;
  spec.source.target = json.at("scenario").get<std::string>();
  spec.seed = json.at("seed");
  spec.source.sweep_point = json.value("sweep_point", "");
  for_each_override(spec.source.overrides, [&](const char* option, std::vector<std::string>& values) {
    if (json.contains(option)) json[option].get_to(values);
  });
  if (json.contains("strategy")) spec.strategy = strategy_of(read_strategy(json["strategy"].get<std::string>()));
  if (json.contains("mutations"))
    for (const SpecJson& each : json["mutations"]) spec.mutations.push_back({each[0], each[1], each[2]});
  if (json.contains("picks")) spec.picks = picks_from_json(json["picks"]);
  spec.picks_file = json.value("picks_file", "");
  spec.limits.events = json.value("events", spec.limits.events);
  spec.limits.events_at_one_time = json.value("events_at_one_time", spec.limits.events_at_one_time);
  if (json.contains("until_event")) spec.limits.until_event = json["until_event"].get<std::uint64_t>();
  if (json.contains("until_ns")) spec.limits.until_time = Duration(json["until_ns"].get<std::int64_t>());
  return spec;
}

}  // namespace orrery::tools
