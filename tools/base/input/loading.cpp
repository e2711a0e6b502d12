// Files are read here; the loader in sim/scenario sees only text.
#include "tools/base/input/loading.hpp"

#include <algorithm>
#include <filesystem>
#include <ostream>
#include <sstream>
#include <system_error>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/guest/system.hpp"
#include "algorithms/process/check_system.hpp"
#include "sim/language/words.hpp"
#include "sim/scenario/error.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "sim/trace/json_value.hpp"
#include "sim/trace/trace_reader.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/not_built.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/command_inputs.hpp"
#include "tools/base/input/host.hpp"
#include "tools/base/input/needed_programs.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/base/input/program_versions.hpp"
#include "tools/base/input/shipped.hpp"

namespace orrery::tools {
namespace {

/// Splits PATH=VALUE.
std::pair<std::string, std::string> setting_of(const char* option, const std::string& text) {
  const std::size_t mark = text.find('=');
  if (mark == std::string::npos || mark == 0)
    throw BadInput(fmt::format("{} {}: expected PATH=VALUE, such as network.loss=0.1", option, text));
  return {text.substr(0, mark), text.substr(mark + 1)};
}

/// Turns `1,2ms,"x"` into a JSON list. Items that are not valid JSON become strings.
std::string list_of(const std::string& values) {
  trace::Json list = trace::Json::array();
  for (std::size_t begin = 0; begin <= values.size();) {
    const std::size_t end = std::min(values.find(',', begin), values.size());
    const std::string item = values.substr(begin, end - begin);
    trace::Json value = scenario::guarded_json(item);
    list.push_back(value.is_discarded() ? trace::Json(item) : std::move(value));
    begin = end + 1;
  }
  return list.dump();
}

bool mentions(const sim::Plan& plan, const std::string& keyword) {
  return label_of(plan).contains(keyword) || plan.name.contains(keyword);
}

/// Loads the container images of the selected scenarios, and notes if a saved run used other binaries.
void prepare_programs(const Target& target, const std::vector<scenario::Scenario>& scenarios,
                      const std::string& keyword, Console& console) {
  bool is_first = true;
  for (const scenario::Scenario& each : scenarios) {
    if (!mentions(each.plan, keyword)) continue;
    try {
      if (each.system->load_images != nullptr) each.system->load_images(each.plan.system_setup);
    } catch (const BadInput& bad) {
      throw BadInput(fmt::format("{}: {}", target.file, bad.what()));
    }
    if (const std::string others = std::exchange(is_first, false) ? other_versions(each) : ""; !others.empty())
      console.err << fmt::format("note: {}: {}\n", target.file, others);
  }
}

}  // namespace

scenario::LoadOptions load_options(const Target& target, const Overrides& overrides) {
  scenario::LoadOptions options;
  for (const std::string& each : overrides.set) options.set.push_back(setting_of("--set", each));
  for (const std::string& each : overrides.sweep) {
    auto [path, values] = setting_of("--sweep", each);
    options.sweep.emplace_back(std::move(path), list_of(values));
  }
  options.mutants = overrides.mutants;
  options.faults = overrides.faults;
  options.variant = target.variant;
  return options;
}

std::string text_of(const std::string& file, Console& console) {
  if (is_pack(file) && console.open_pack != nullptr) return console.open_pack(file);
  if (const std::optional<std::string> kind = generated_system(file))
    return trace::line_of(
        {{"orrery", 1}, {"name", "Generated " + *kind}, {"generate", "all"}, {"system", {{"kind", *kind}}}});
  std::string text = plain_input(console.in, file, most_bytes, located(file));
  if (file == "-") note_standard_input(text);
  return text;
}

scenario::FileText extended_file(const std::string& path) {
  std::error_code failed;
  const std::filesystem::path place = located(path);
  if (!std::filesystem::exists(std::filesystem::symlink_status(place, failed))) return {"", nearest_file(path)};
  note_command_input(place);
  PlainText read = read_plain(place);
  if (!read.why_not.empty()) return {std::move(read.why_not), ""};
  return {std::move(read.text)};
}

std::string traced_target(std::string_view text) {
  constexpr std::size_t most_of_a_header = 1'000'000;
  if (!trace::begins_as_trace(text.substr(0, most_of_a_header))) return "";
  const trace::Json header = scenario::guarded_json(text.substr(0, text.find('\n')));
  const auto word = [&](const char* key) {
    const auto found = header.find(key);
    return found != header.end() && found->is_string() ? found->get<std::string>() : std::string();
  };
  if (!header.is_object() || word("file").empty()) return "FILE";
  std::string target = shell_word(word("file") + (word("variant").empty() ? "" : "#" + word("variant")));
  if (const auto seed = header.find("seed"); seed != header.end() && seed->is_number_unsigned())
    target += fmt::format(" --seed {}", seed->get<std::uint64_t>());
  const auto add = [&](const char* key, const char* option) {
    const auto list = header.find(key);
    if (list == header.end() || !list->is_array()) return;
    for (const trace::Json& each : *list) {
      if (!each.is_string()) continue;
      const auto value = each.get<std::string>();
      if (value.starts_with("faults+="))
        target += " --fault " + shell_word(value.substr(8));
      else
        target += fmt::format(" {} {}", option, shell_word(value));
    }
  };
  add("overrides", "--set");
  add("mutants", "--mutant");
  return target;
}

void add_overrides(Arguments& command, Overrides& into) {
  command.option("--seed N", into.seed, "run the scenario with this random seed only");
  add_changes(command, into);
}

void add_changes(Arguments& command, Overrides& into) {
  command.repeatable("--set PATH=VALUE", into.set, "override a setting of the scenario; repeatable");
  command.shorthand("--expect", into.set, "expect=", {"pass", "any"}, "expect this outcome instead of the scenario's");
  command.ignored_flag("--strict");
  command.repeatable("--sweep PATH=A,B", into.sweep,
                     "run the scenario once for each of these values of a setting; repeatable");
  command.repeatable("--mutant NAME", into.mutants,
                     "enable a seeded bug (a mutant, as listed by `list mutants`); repeatable");
  command.repeatable("--fault JSON", into.faults, "add a fault, written as in a scenario's `faults`; repeatable");
}

namespace {

void validate_declaration(const System& system) {
  static std::vector<const System*> valid;  // systems never change
  if (sim::contains(valid, &system)) return;
  require_built(missing_components(system));
  const std::vector<std::string> problems = check_system(system);
  if (!problems.empty())
    throw BadInput(fmt::format("a system's declaration is invalid\n{}", fmt::join(problems, "\n")));
  valid.push_back(&system);
}

[[noreturn]] void refuse_native_system(const Target& target, const System& system) {
  scenario::ScenarioError error;
  error.file = target.file;
  error.path = "/system/kind";
  error.message = fmt::format("the system {} needs the native program for Linux", system.name);
  throw scenario::BadScenario(std::move(error));
}

/// Nothing is built inside a run, so the store must be there before a node starts `orrery serve`.
void require_store_for_nodes(const sim::Plan& plan, const Console& console) {
  for (const std::string& command : commands_of(plan))
    for (const std::vector<std::string>& call : calls_in(command))
      if (std::filesystem::path(call.front()).filename() == "orrery" && sim::contains(call, "serve"))
        require_system(console, "keyspace");
}

}  // namespace

const std::vector<const System*>& systems_of(const Console& console) {
  ComponentNames missing;
  for (const System* system : console.systems) missing.merge(missing_components(*system));
  require_built(std::move(missing));
  return known_systems(console);
}

const std::vector<const System*>& known_systems(const Console& console) {
  for (const System* system : console.systems)
    if (missing_components(*system).empty()) validate_declaration(*system);
  return console.systems;
}

std::vector<const System*> built_systems(const Console& console) {
  std::vector<const System*> built = known_systems(console);
  std::erase_if(built, [](const System* system) { return !missing_components(*system).empty(); });
  return built;
}

void require_system(const Console& console, std::string_view name) {
  for (const System* system : console.systems)
    if (system->name == name) require_built(missing_components(*system));
}

std::vector<Target> targets_of(const std::vector<std::string>& arguments, const Console& console, std::ostream& notes,
                               std::vector<PassedOver>* skipped) {
  if (arguments.empty() && !console.default_target.empty()) return {{console.default_target, {}}};
  std::vector<PassedOver> passed_over;
  std::vector<std::string> native_systems;
  native_systems.reserve(console.native_systems.size());
  for (const System* system : console.native_systems) native_systems.push_back(system->name);
  std::vector<Target> targets = find_targets(arguments, &passed_over, native_systems);
  for (const Target& target : targets)
    if (is_pack(target.file) && targets.size() > 1)
      throw BadInput(
          fmt::format("{}: a pack replaces this machine's files, so it must be the only target", target.file));
  for (const PassedOver& each : passed_over) {
    if (console.verbosity > 0 && each.why.empty()) notes << fmt::format("{}: skipped: not a scenario\n", each.file);
    if (console.verbosity >= 0 && !each.why.empty())
      notes << fmt::format("note: {}: skipped: {}\n", each.file, each.why);
    if (skipped != nullptr && !each.why.empty()) skipped->push_back(each);
  }
  return targets;
}

std::vector<scenario::Scenario> load_target(const Target& target, const Overrides& overrides, Console& console) {
  const std::string text = text_of(target.file, console);
  if (const std::string traced = traced_target(text); !traced.empty())
    throw BadInput(fmt::format("{}: this is a trace, but this command needs its scenario: {}{}", target.file, traced,
                               target.file == "-" ? "; to draw a trace from a pipe, name /dev/stdin" : ""));
  scenario::LoadOptions options = load_options(target, overrides);
  options.reviews_settings = true;
  options.before_binding = [&](const System& system) {
    if (sim::contains(console.native_systems, &system)) refuse_native_system(target, system);
    validate_declaration(system);  // validating all systems takes longer than a short run
  };
  std::vector<const System*> systems = console.systems;
  systems.insert(systems.end(), console.native_systems.begin(), console.native_systems.end());
  std::vector<scenario::Scenario> scenarios =
      scenario::load_scenarios(target.file, text, systems, extended_file, options);
  for (const scenario::Scenario& each : scenarios)
    if (const std::string_view package = guest::missing_package(each.system->name); !package.empty())
      throw BadInput(
          fmt::format("{}: the system {} is available only if {} is installed at build time: install it and rebuild",
                      target.file, each.system->name, package));
  for (const scenario::Scenario& each : scenarios)
    if (const std::string missing = missing_program(each.plan); !missing.empty())
      throw BadInput(fmt::format("{}: {}", target.file, missing));
  for (const scenario::Scenario& each : scenarios) require_store_for_nodes(each.plan, console);
  std::vector<std::string> told;
  for (const scenario::Scenario& each : scenarios)
    for (const scenario::ScenarioError& warning : each.warnings) {
      const std::string note = scenario::text_of(warning);
      if (console.verbosity < 0 || sim::contains(told, note)) continue;
      told.push_back(note);
      console.err << "note: " << note << '\n';
    }
  for (scenario::Scenario& each : scenarios) {
    if (!overrides.seed) continue;
    each.plan = scenario::plan_of(each, *overrides.seed);
    each.plan.questions_optional = each.plan.seed != *overrides.seed;
    each.plan.seed = *overrides.seed;
    each.plan.limit_runs(1);
  }
  return scenarios;
}

std::vector<scenario::Scenario> load_all(const Selection& selection, Console& console,
                                         std::vector<PassedOver>* skipped) {
  std::vector<scenario::Scenario> all;
  std::vector<std::string> errors;
  ComponentNames missing;  // of all targets, so that they are built in parallel
  std::ostringstream notes;
  for (const Target& target : targets_of(selection.targets, console, notes, skipped)) {
    try {
      std::vector<scenario::Scenario> found = load_target(target, selection.overrides, console);
      prepare_programs(target, found, selection.keyword, console);
      std::move(found.begin(), found.end(), std::back_inserter(all));
    } catch (const scenario::BadScenario& bad) {
      // A bad command-line override fails in every file, so report it once.
      if (!sim::contains(errors, bad.what())) errors.emplace_back(bad.what());
    } catch (const NotBuilt& needed) {
      missing.insert(needed.components().begin(), needed.components().end());
    }
  }
  require_built(std::move(missing));
  console.err << notes.str();
  if (!errors.empty()) throw BadInput(fmt::format("invalid scenario\n{}", fmt::join(errors, "\n")));
  // `[point]` selects that point of a sweep, also where the name of a file or variant contains the same text.
  const auto is_point = [&](const scenario::Scenario& each) {
    return !each.plan.sweep.empty() && selection.keyword == fmt::format("[{}]", each.plan.sweep);
  };
  const bool names_point = std::ranges::any_of(all, is_point);
  std::erase_if(all, [&](const scenario::Scenario& each) {
    return names_point ? !is_point(each) : !mentions(each.plan, selection.keyword);
  });
  if (all.empty()) throw BadInput(fmt::format("nothing selected: no scenario matches \"{}\"", selection.keyword));
  if (skipped != nullptr)
    std::erase_if(*skipped, [&](const PassedOver& each) { return !each.file.contains(selection.keyword); });
  return all;
}

TargetLoader loader_of(Console& console) {
  return
      [&console](const Target& target, const Overrides& overrides) { return load_target(target, overrides, console); };
}

/// Unlike `run`, this skips no scenario of a directory: a regression test that cannot run must not pass.
std::vector<scenario::Scenario> load_saved_failures(Selection selection, Console& console) {
  // `recheck DIR/*` names the manifests too.
  std::erase_if(selection.targets, [](const std::string& target) { return target.ends_with(".manifest"); });
  std::vector<PassedOver> skipped;
  for (const Target& target : find_targets(selection.targets, &skipped))
    if (is_pack(target.file))
      throw BadInput(fmt::format("{}: expected a saved failure; a pack holds the programs as they were before any fix",
                                 target.file));
  for (const PassedOver& each : skipped)
    if (!each.why.empty()) throw BadInput(fmt::format("{}: {}", each.file, each.why));
  std::vector<scenario::Scenario> scenarios = load_all(selection, console);
  for (const scenario::Scenario& each : scenarios)
    if (each.document.root.find("origin") == nullptr && each.plan.expect.violates.empty())
      throw BadInput(fmt::format(
          R"({}: expected a saved failure, which has "origin" or expects a violation; `{} fuzz` tests other scenarios)",
          each.file, program_name()));
  return scenarios;
}

const scenario::Scenario& the_one_run(const std::vector<scenario::Scenario>& scenarios, std::string_view who_needs) {
  if (scenarios.size() == 1 && scenarios.front().plan.runs == 1) return scenarios.front();
  static constexpr std::size_t most = 20;
  std::string text = fmt::format("{} exactly one run; choose one of", who_needs);
  for (std::size_t i = 0; i < std::min(most, scenarios.size()); ++i) {
    const sim::Plan& plan = scenarios[i].plan;
    text += fmt::format("\n  {} --seed {}", label_of(plan), plan.seed);
    if (plan.runs > 1) text += fmt::format(" (to {})", plan.seed + plan.runs - 1);
  }
  if (scenarios.size() > most) text += fmt::format("\n  and {} more", scenarios.size() - most);
  throw BadInput(text);
}

std::string label_of(const sim::Plan& plan) {
  std::string label = plan.file;
  if (!plan.variant.empty()) label += "#" + plan.variant;
  if (!plan.sweep.empty()) label += fmt::format(" [{}]", plan.sweep);
  return label;
}

}  // namespace orrery::tools
