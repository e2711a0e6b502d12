// orrery mutants: the score of the testbed. A campaign for each known mistake and each strategy tells whether it finds
// the mistake, and how soon. First comes a canary, a claim that no run can keep: a campaign that misses it is broken,
// and nothing else that it says would count.
#include <algorithm>
#include <filesystem>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <ostream>
#include <set>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/process/enum_names.hpp"
#include "algorithms/process/needs.hpp"
#include "sim/language/words.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/base/console/progress.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/input/picks_file.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/base/input/shipped.hpp"
#include "tools/base/input/target_readings.hpp"
#include "tools/base/output/directories.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/engine/executor/run_here.hpp"
#include "tools/engine/executor/worker_pool.hpp"
#include "tools/engine/fuzz/mutant_swarms.hpp"
#include "tools/engine/replay/origin.hpp"
#include "tools/engine/verdict/record.hpp"
#include "tools/engine/verdict/record_json.hpp"
#include "tools/engine/verdict/tally.hpp"
#include "tools/report/results/mutant_report.hpp"
#include "tools/report/results/mutant_score.hpp"
#include "tools/report/results/report_json.hpp"

namespace orrery::tools {
namespace {

bool names_a_file(const std::string& target) {
  return std::ranges::any_of(readings_of(target),
                             [](const Target& each) { return std::filesystem::exists(located(each.file)); });
}

constexpr const char* canary_claim = R"([{"id": "canary", "never": "count(*) >= 0"}])";

struct MutantsOptions {
  std::vector<std::string> targets;
  std::vector<std::string> mutants;
  std::vector<std::string> strategies;
  std::vector<std::string> set;
  std::optional<std::uint64_t> seeds;
  std::optional<std::uint64_t> base;
  std::optional<std::uint64_t> jobs;
  std::string out;
  std::string shrink_time = "10s";
  bool no_shrink = false;
  bool json = false;
};

std::vector<sim::StrategyKind> strategies_of(const MutantsOptions& options) {
  const std::vector<std::string> names(enum_names<sim::StrategyKind>.begin(), enum_names<sim::StrategyKind>.end());
  std::vector<sim::StrategyKind> kinds;
  for (const std::string& name : options.strategies) {
    const std::optional<sim::StrategyKind> kind = value_named<sim::StrategyKind>(name);
    if (!kind)
      throw BadInput(fmt::format("--strategy {}: expected random, pct or guided{}", name, did_you_mean(name, names)));
    kinds.push_back(*kind);
  }
  if (kinds.empty()) kinds = {sim::StrategyKind::random, sim::StrategyKind::pct, sim::StrategyKind::guided};
  return kinds;
}

/// The swarms in which mutants are looked for where no file is named, by system.
std::map<std::string, std::vector<std::string>> chaos_files() {
  std::error_code none;
  std::vector<std::filesystem::path> topics{"scenarios"};
  for (const auto& topic : std::filesystem::directory_iterator(located("scenarios"), none))
    if (topic.is_directory()) topics.push_back("scenarios" / topic.path().filename());
  std::vector<std::string> files;
  for (const std::filesystem::path& topic : topics)
    for (const auto& file : std::filesystem::directory_iterator(located(topic), none))
      files.push_back((topic / file.path().filename()).string());
  return swarm_files(std::move(files),
                     [](const std::string& file) { return std::optional(read_plain(located(file)).text); });
}

/// Where mutants are looked for.
struct Hunt {
  std::vector<Target> targets;
  const System* system = nullptr;  ///< each of its mutants in the first target that judges it; null: each in all
};

const System* system_named(const Console& console, std::string_view name) {
  for (const System* system : known_systems(console))
    if (system->name == name) return system;
  return nullptr;
}

/// What the command was asked to test, and cannot.
struct Untested {
  std::vector<PassedOver> files;
  std::vector<std::string> mutants;
};

/// What the arguments mean: systems, families and topics by name, else files and folders.
std::vector<Hunt> hunts_of(const MutantsOptions& options, Console& console, Untested& skipped) {
  const std::map<std::string, std::vector<std::string>> chaos = chaos_files();
  const auto belongs = [&](const System& system, const std::string& name) {
    if (system.name == name) return true;
    const auto files = chaos.find(system.name);
    if (files != chaos.end() && std::filesystem::path(files->second.front()).parent_path().filename() == name)
      return true;
    return system_named(console, name) == nullptr && std::ranges::any_of(system.mutants, [&](const MutantSpec& spec) {
             return spec.name.starts_with(name + ".");
           });
  };
  std::vector<const System*> chosen;
  std::vector<std::string> others;
  std::vector<std::string> names;
  for (const System* system : known_systems(console))
    if (!system->mutants.empty()) names.push_back(system->name);
  for (const std::string& target : options.targets) {
    bool known = false;
    for (const System* system : known_systems(console)) {
      if (system->mutants.empty() || !belongs(*system, target)) continue;
      if (!chaos.contains(system->name))
        throw BadInput(
            fmt::format("testing the mutants of {} needs a scenarios/TOPIC/chaos.json or {}-chaos.json for that "
                        "system, and there is none; name a TARGET",
                        system->name, system->name));
      if (!sim::contains(chosen, system)) chosen.push_back(system);
      known = true;
    }
    if (known) continue;
    if (!names_a_file(target))
      throw BadInput(
          fmt::format("\"{}\" is neither a system with mutants nor a file{}", target, did_you_mean(target, names)));
    others.push_back(target);
  }
  if (options.targets.empty())
    for (const System* system : known_systems(console))
      if (!system->mutants.empty() && chaos.contains(system->name)) chosen.push_back(system);
  if (chosen.empty() && others.empty())
    throw BadInput("no system has both mutants and a scenarios/TOPIC/chaos.json here; name a TARGET");
  std::vector<Hunt> hunts;
  hunts.reserve(chosen.size() + 1);
  for (const System* system : chosen)
    hunts.push_back({targets_of(chaos.at(system->name), console, console.err), system});
  if (!others.empty()) hunts.push_back({targets_of(others, console, console.err, &skipped.files), nullptr});
  return hunts;
}

std::vector<scenario::Scenario> load_with(const Target& target, const MutantsOptions& options, Console& console,
                                          const std::string& mutant) {
  Overrides overrides;
  overrides.set = options.set;
  if (mutant == canary)
    overrides.set.push_back(fmt::format("check+={}", canary_claim));
  else if (!mutant.empty())
    overrides.mutants = {mutant};
  return load_target(target, overrides, console);
}

bool wanted(const MutantsOptions& options, const std::string& mutant) {
  return options.mutants.empty() || sim::contains(options.mutants, mutant);
}

/// Whether the mutant belongs to a part of the system whose own swarms are searched, too.
bool has_own_hunt(const MutantSpec& spec, const System& system, const std::vector<Hunt>& hunts) {
  return std::ranges::any_of(hunts, [&](const Hunt& hunt) {
    return hunt.system != nullptr && hunt.system != &system && spec.name.starts_with(hunt.system->name + ".");
  });
}

/// A target and the mutants that are looked for there.
struct Swarm {
  Target target;
  std::vector<scenario::Scenario> plain;
  std::vector<const MutantSpec*> mutants;
};

/// Returns the mutants of the targets' systems that no swarm tests, and warns of each.
std::vector<std::string> skipped_mutants(const std::vector<Swarm>& swarms, Console& console) {
  std::map<std::string, std::string> skipped;  // with what a target would have to check
  for (const Swarm& swarm : swarms) {
    const System& system = *swarm.plain.front().system;
    for (const MutantSpec& spec : system.mutants)
      skipped.emplace(spec.name, spec.needs.empty()
                                     ? spec.breaks
                                     : fmt::format("{} while {}", spec.breaks, needs_text(system, spec.needs)));
  }
  for (const Swarm& swarm : swarms)
    for (const MutantSpec* spec : swarm.mutants) skipped.erase(spec->name);
  std::vector<std::string> names;
  names.reserve(skipped.size());
  for (const auto& [mutant, check] : skipped) {
    console.err << fmt::format("warning: skipping {}: no target checks {}\n", mutant, check);
    names.push_back(mutant);
  }
  return names;
}

std::vector<Swarm> swarms_of(const MutantsOptions& options, Console& console, Untested& skipped) {
  std::vector<Swarm> swarms;
  const bool asked = !options.mutants.empty();  // then also where no claim is said to judge them
  const std::vector<Hunt> hunts = hunts_of(options, console, skipped);
  for (const Hunt& hunt : hunts) {
    std::vector<Swarm> here;
    here.reserve(hunt.targets.size());
    for (const Target& target : hunt.targets) here.push_back({target, load_target(target, {}, console), {}});
    if (hunt.system == nullptr) {
      for (Swarm& swarm : here)
        for (const MutantSpec& spec : swarm.plain.front().system->mutants)
          if (wanted(options, spec.name) && (asked || can_detect(swarm.plain, spec))) swarm.mutants.push_back(&spec);
    } else {
      for (const MutantSpec& spec : hunt.system->mutants) {
        if (!wanted(options, spec.name) || has_own_hunt(spec, *hunt.system, hunts)) continue;
        const auto judge =
            std::ranges::find_if(here, [&](const Swarm& swarm) { return can_detect(swarm.plain, spec); });
        if (judge != here.end())
          judge->mutants.push_back(&spec);
        else if (asked)
          here.back().mutants.push_back(&spec);
      }
      std::erase_if(here, [](const Swarm& swarm) { return swarm.mutants.empty(); });
    }
    std::move(here.begin(), here.end(), std::back_inserter(swarms));
  }
  if (!asked) skipped.mutants = skipped_mutants(swarms, console);
  return swarms;
}

/// Throws NotBuilt for the systems that the targets need. A family of mutants can belong to any system.
void require_target_systems(const MutantsOptions& options, Console& console) {
  const std::map<std::string, std::vector<std::string>> chaos = chaos_files();
  if (options.targets.empty()) static_cast<void>(systems_of(console));
  for (const std::string& target : options.targets) {
    bool is_known = system_named(console, target) != nullptr;
    require_system(console, target);
    for (const auto& [system, files] : chaos) {
      if (std::filesystem::path(files.front()).parent_path().filename() != target) continue;
      require_system(console, system);
      is_known = true;
    }
    if (!is_known && !names_a_file(target)) static_cast<void>(systems_of(console));
  }
}

/// The canary and then each mutant, with each strategy, in each swarm.
std::vector<MutantCell> cells_of(const MutantsOptions& options, Console& console, Untested& skipped) {
  require_target_systems(options, console);
  const std::vector<Swarm> swarms = swarms_of(options, console, skipped);
  std::vector<std::string> names;
  for (const System* system : known_systems(console))
    for (const MutantSpec& spec : system->mutants) names.push_back(spec.name);
  for (const std::string& name : options.mutants)
    if (!sim::contains(names, name))
      throw BadInput(fmt::format("--mutant {}: there is no such mutant{}", name, did_you_mean(name, names)));

  std::vector<MutantCell> cells;
  std::set<std::string> looked_for;
  for (const Swarm& swarm : swarms) {
    std::vector<MutantSpec> mutants{{std::string(canary), "", "", "an invariant that every run violates"}};
    for (const MutantSpec* spec : swarm.mutants) mutants.push_back(*spec);
    std::vector<std::shared_ptr<const scenario::Scenario>> right;
    for (scenario::Scenario& each : load_with(swarm.target, options, console, ""))
      right.push_back(std::make_shared<const scenario::Scenario>(std::move(each)));
    for (const MutantSpec& mutant : mutants) {
      looked_for.insert(mutant.name);
      const std::vector<scenario::Scenario> broken = load_with(swarm.target, options, console, mutant.name);
      for (std::size_t i = 0; i < broken.size(); ++i) {
        const scenario::Scenario& each = broken[i];
        for (const sim::StrategyKind strategy : strategies_of(options)) {
          if (const std::string why = sim::objection({strategy}, each.plan); !why.empty())
            throw BadInput(fmt::format("{}: {}", label_of(each.plan), why));
          cells.push_back({mutant.name, mutant.source, mutant.published, strategy, each,
                           mutant.name == canary ? nullptr : right.at(i)});
        }
      }
    }
  }
  for (const std::string& name : options.mutants)
    if (!looked_for.contains(name)) throw BadInput(fmt::format("--mutant {}: no TARGET has this mutant", name));
  return cells;
}

/// What of a score is passed on by the process that made it, besides the mutations of the attempt.
template <class Score, class Each>
void for_each_score_member(Score& score, Each&& each) {
  each("found", score.found);
  each("attempts", score.attempts);
  each("events", score.events);
  each("what", score.what);
  each("wall_ns", score.wall_ns);
  each("seed", score.attempt.seed);
  each("steps", score.steps);
  each("shrunk", score.shrunk);
  each("not_shrunk", score.not_shrunk);
  each("shrink_ns", score.shrink_ns);
  each("also_right", score.also_right);
  each("right_fails", score.right_fails);
}

Json score_json(const MutantScore& score) {
  Json json{{"mutations", campaign::json_of(score.attempt.mutations)}};
  for_each_score_member(score, [&](const char* key, const auto& value) { json[key] = value; });
  return json;
}

MutantScore score_of(const JobResult& answer) {
  MutantScore score;
  if (answer.death) {  // somewhere among the attempts: that is found, too
    score.found = true;
    score.what = answer.death->how;
    return score;
  }
  const Json json = scenario::parse_json(answer.text);
  for_each_score_member(score, [&](const char* key, auto& into) { json.at(key).get_to(into); });
  score.attempt.mutations = campaign::read_mutations(json["mutations"]);
  return score;
}

MutantScores measure(Console& console, const MutantsOptions& options, const std::vector<MutantCell>& cells) {
  const std::uint64_t seeds = options.seeds.value_or(5'000);
  const std::uint64_t base = options.base.value_or(1);
  const auto shrink_time = positive_time("--shrink-time", options.shrink_time);
  WorkerLimits limits;
  limits.workers = jobs_of(options.jobs);
  limits.interrupted = InterruptWatch::interrupted;
  WorkerPool pool(limits, [&](std::string_view job) {
    const MutantCell& cell = cells[sim::number_in<std::size_t>(job).value()];
    MutantScore result = score(cell.scenario, cell.right.get(), {cell.strategy}, base, seeds);
    if (result.found && !options.no_shrink) shrink_find(cell.scenario, {cell.strategy}, shrink_time, result);
    return trace::line_of(score_json(result));
  });
  for (std::size_t i = 0; i < cells.size(); ++i) pool.submit(fmt::format("{}", i));
  MutantScores scores(cells.size());
  Progress progress(console, cells.size());
  while (pool.open() > 0) {
    if (InterruptWatch::interrupted()) {
      pool.abandon();
      break;
    }
    const auto answer = pool.next(limits.patience);
    if (!answer) continue;
    const MutantCell& cell = cells[answer->job];
    scores[answer->job] = score_of(*answer);
    progress.advance(fmt::format("{} by {}", cell.mutant, word_of(cell.strategy)));
  }
  return scores;
}

std::string find_command(const MutantsOptions& options, const MutantCell& cell, const MutantScore& score,
                         const std::string& picks) {
  RunSpec spec = spec_of(cell.scenario.plan, {cell.strategy}, score.attempt);
  spec.picks_file = picks;
  Overrides& overrides = spec.source.overrides;
  overrides.set = options.set;
  if (cell.mutant == canary)
    overrides.set.push_back(fmt::format("check+={}", canary_claim));
  else
    overrides.mutants = {cell.mutant};
  return reproduction_command(spec);
}

/// MUTANT-STRATEGY.json for a saved failure, and MUTANT-STRATEGY.picks.json for its picks.
NamedOutput output_of_cell(const MutantCell& cell, OutputKind kind) {
  return {fmt::format("{}-{}{}.json", cell.mutant, word_of(cell.strategy), kind == OutputKind::picks ? ".picks" : ""),
          kind};
}

void check_mutant_outputs(const MutantsOptions& options, const std::vector<MutantCell>& cells) {
  if (options.out.empty()) return;
  std::vector<NamedOutput> files;
  for (const MutantCell& cell : cells)
    for (const OutputKind kind : {OutputKind::saved_failure, OutputKind::picks})
      files.push_back(output_of_cell(cell, kind));
  check_output_directory(options.out, files);
}

/// Writes a file into the directory that the user named, and returns its path; empty: there is none.
std::string save(const MutantsOptions& options, const MutantCell& cell, OutputKind kind, const std::string& text) {
  if (options.out.empty() || text.empty()) return "";
  create_output_directory(options.out);
  const std::string file = (std::filesystem::path(options.out) / output_of_cell(cell, kind).name).string();
  write_output(file, kind, text);
  return file;
}

std::string save_shrunk(const MutantsOptions& options, const MutantCell& cell, const MutantScore& score) {
  if (score.shrunk.empty()) return "";
  RunSpec found = spec_of(cell.scenario.plan, {cell.strategy}, score.attempt);
  found.source.overrides.set = options.set;
  return save(options, cell, OutputKind::saved_failure,
              with_original(score.shrunk, original_of(cell.scenario, found, {})));
}

/// The picks of a find of `guided`.
std::string save_picks(const MutantsOptions& options, const MutantCell& cell, const MutantScore& score) {
  if (options.out.empty() || score.attempt.mutations.empty()) return "";
  const sim::Plan plan = scenario::plan_of(cell.scenario, score.attempt.seed);
  return save(options, cell, OutputKind::picks,
              picks_text(plan, record_picks(plan, spec_of(plan, {cell.strategy}, score.attempt))));
}

/// Consecutive cells of one mutant in one scenario.
std::size_t end_of_row(const std::vector<MutantCell>& cells, std::size_t begin) {
  std::size_t end = begin;
  while (end < cells.size() && cells[end].mutant == cells[begin].mutant &&
         label_of(cells[end].scenario.plan) == label_of(cells[begin].scenario.plan))
    ++end;
  return end;
}

/// What others published, as it stands beside ours; null: nothing.
Json json_of(const PublishedEffort& published) {
  if (published.who.empty()) return {};
  return {{"who", published.who}, {"effort", published.effort}, {"source", published.source}};
}

Json json_of(const std::vector<StrategyTotal>& totals) {
  Json list = Json::array();
  for (const StrategyTotal& total : totals)
    list.push_back({{"strategy", word_of(total.strategy)},
                    {"mutants", total.mutants},
                    {"found", total.found},
                    {"median_seeds", total.median_seeds ? Json(*total.median_seeds) : Json()}});
  return list;
}

int mutants_command(Console& console, const MutantsOptions& options) {
  Untested skipped;
  const std::vector<MutantCell> cells = cells_of(options, console, skipped);
  check_mutant_outputs(options, cells);
  const InterruptWatch watch;
  const MutantScores scores = measure(console, options, cells);
  if (!options.json) write_mutant_table(console, cells, scores);

  Json rows = Json::array();
  std::uint64_t mutants = skipped.mutants.size();
  std::uint64_t found = 0;
  std::vector<std::string> missed;
  for (std::size_t begin = 0; begin < cells.size(); begin = end_of_row(cells, begin)) {
    Json row{{"file", cells[begin].scenario.plan.file},
             {"variant", cells[begin].scenario.plan.variant},
             {"mutant", cells[begin].mutant},
             {"source", cells[begin].source},
             {"published", json_of(cells[begin].published)}};
    Json campaigns = Json::array();
    bool any = false;
    bool all_done = true;
    for (std::size_t i = begin; i < end_of_row(cells, begin); ++i) {
      all_done = all_done && scores[i].has_value();
      if (!scores[i]) continue;
      const MutantScore& score = *scores[i];
      any = any || score.found;
      const std::string picks = score.found ? save_picks(options, cells[i], score) : "";
      Json one{{"strategy", word_of(cells[i].strategy)},
               {"found", score.found},
               {"seeds", score.attempts},
               {"events", score.events}};
      if (score.found) {
        one["what"] = score.what;
        one["seed"] = score.attempt.seed;
        one["reproduce"] = find_command(options, cells[i], score, picks);
      }
      if (score.also_right > 0) one["without_mutant"] = {{"what", score.right_fails}, {"runs", score.also_right}};
      if (score.found && !options.no_shrink) {
        one["steps"] = score.steps > 0 ? Json(score.steps) : Json();
        one["not_shrunk"] = score.not_shrunk;
        one["shrunk"] = save_shrunk(options, cells[i], score);
      }
      one["timing"] = {{"wall_ns", score.wall_ns}, {"shrink_ns", score.shrink_ns}};
      campaigns.push_back(std::move(one));
      if (cells[i].mutant == canary && !score.found)
        throw Defect(
            fmt::format("{} does not find the canary (an invariant that every run violates) in {}, so the campaign "
                        "cannot detect failures",
                        word_of(cells[i].strategy), label_of(cells[i].scenario.plan)));
    }
    row["found"] = any;
    row["campaigns"] = std::move(campaigns);
    rows.push_back(std::move(row));
    if (cells[begin].mutant == canary) continue;
    ++mutants;
    found += any ? 1 : 0;
    if (!any && all_done) missed.push_back(cells[begin].mutant);
  }
  const bool cut_short = InterruptWatch::interrupted();
  if (options.json) {
    const Json report{{"schema", "orrery.mutants/1"},
                      {"build", {{"name", build_name()}, {"commit", commit()}, {"compiler", compiler()}}},
                      {"seeds", options.seeds.value_or(5'000)},
                      {"base", options.base.value_or(1)},
                      {"mutants", std::move(rows)},
                      {"summary",
                       {{"mutants", mutants},
                        {"found", found},
                        {"missed", missed},
                        {"skipped", skipped.mutants},
                        {"strategies", json_of(totals_of(cells, scores))},
                        {"interrupted", cut_short}}}};
    console.out << report.dump(2, ' ', false, Json::error_handler_t::replace) << '\n';
  } else {
    console.out << "canary: an invariant that every run violates; it shows that the campaign can detect a failure\n";
    console.out << fmt::format("{} of {} found{}{}\n", found, counted(mutants, "mutant"),
                               skipped.mutants.empty() ? "" : fmt::format("; {} skipped", skipped.mutants.size()),
                               missed.empty() ? "" : fmt::format("; missed: {}", fmt::join(missed, ", ")));
  }
  if (cut_short) return interrupted;
  Tally tally;
  if (!missed.empty()) tally.add_disproved("mutants", "a mutant was not found");
  if (!skipped.mutants.empty() || !skipped.files.empty())
    tally.add_doubt({"unchecked.mutants", DoubtKind::unfinished, "a mutant or a scenario was skipped"});
  return exit_status_of(tally);
}

}  // namespace

Action add_mutants(Program& program) {
  const auto options = std::make_shared<MutantsOptions>();
  Arguments command =
      program.command("mutants", "measure which seeded bugs (mutants) fuzzing finds, and how quickly",
                      "  orrery mutants raft\n"
                      "  orrery mutants raft --mutant raft.commit_old_term --strategy random --seeds 200");
  command.list("TARGET", options->targets,
               "a system, an algorithm family or a directory name under scenarios/ (each mutant is tested in the first "
               "*-chaos.json, chaos-full.json or chaos.json in which it has an effect and its property is checked); or "
               "FILE, DIR, FILE#variant");
  command.option("--seeds N", options->seeds, "the maximum number of runs per mutant and strategy (default: 5000)");
  command.option("--base B", options->base, "the first seed (default: 1)");
  command.option("--jobs N", options->jobs, "the number of worker processes (default: one per CPU)");
  command.repeatable("--strategy NAME", options->strategies,
                     "the search strategy to measure: random, pct or guided; repeatable (default: all)");
  command.repeatable("--mutant NAME", options->mutants, "test only this mutant; repeatable");
  command.repeatable("--set PATH=VALUE", options->set, "override a setting of the scenario; repeatable");
  command.option(
      "--out DIR", options->out,
      "save the minimized scenarios, and the fault schedules found by guided search (for `orrery run --picks`)");
  command.flag("--no-shrink", options->no_shrink, "do not minimize the failures");
  command.option("--shrink-time TIME", options->shrink_time,
                 "the time limit for minimizing each failure (default: 10s)");
  command.flag("--json", options->json, "print the report as JSON");
  return [options](Console& console) { return mutants_command(console, *options); };
}

}  // namespace orrery::tools
