// orrery list: what there is, by kind: words of systems and of the scenario format, or the scenarios of a folder.
#include <algorithm>
#include <memory>
#include <ostream>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "sim/scenario/error.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/not_built.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/report/results/glossary.hpp"
#include "tools/report/results/report_json.hpp"
#include "tools/report/results/standard_terms.hpp"

namespace orrery::tools {
namespace {

struct ListOptions {
  std::string kind;
  std::vector<std::string> targets;
  std::string system;
  bool json = false;
};

std::string plural(std::string_view kind) { return fmt::format("{}s", kind); }

/// Kinds as users write them: `claims`, also `claim`.
std::vector<std::string> kind_names() {
  std::vector<std::string> names;
  for (const std::string_view kind : term_kinds()) names.push_back(plural(kind));
  names.insert(names.end(), {"scenarios", "properties", "invariants", "liveness", "reachability", "buggify", "terms"});
  return names;
}

/// Whether `list KIND` shows this term. Properties can also be listed by their standard names.
bool is_listed_under(const Term& term, const std::string& kind) {
  if (kind.empty() || term.kind == kind || plural(term.kind) == kind) return true;
  if (term.kind != "claim") return term.kind == "rare_path" && kind == "buggify";
  const auto has_kind = [&](std::string_view word) {
    return std::ranges::any_of(term.details,
                               [&](const auto& detail) { return detail.first == "kind" && detail.second == word; });
  };
  if (kind == "invariants" || kind == "invariant") return has_kind("always") || has_kind("step");
  if (kind == "liveness") return has_kind("eventually");
  if (kind == "reachability") return has_kind("sometimes");
  return kind == "properties" || kind == "property";
}

void check_kind(const std::string& kind) {
  const std::vector<std::string> names = kind_names();
  const bool known =
      std::ranges::any_of(names, [&](const std::string& name) { return name == kind || name == plural(kind); });
  if (known || kind == "property") return;
  const std::string meant = did_you_mean(kind, names);
  throw BadInput(fmt::format("cannot list \"{}\"{}", kind,
                             meant.empty() ? fmt::format("; expected one of {}", fmt::join(names, ", ")) : meant));
}

Json entry_of(const Term& term) {
  Json json{{"kind", term.kind}, {"name", term.name}, {"system", term.system}, {"about", term.about}};
  return json;
}

void write_terms(Console& console, const std::vector<Term>& terms) {
  std::size_t width = 0;
  for (const Term& term : terms) width = std::max(width, term.name.size());
  for (const Term& term : terms)
    console.out << fmt::format("{:<{}}  {}\n", visible(term.name), term.about.empty() ? 0 : width, visible(term.about));
}

/// A file that can't be used is no reason to hide the others, unless there are none.
std::vector<Term> scenario_terms(const ListOptions& options, Console& console) {
  const std::vector<std::string> where =
      options.targets.empty() ? std::vector<std::string>{"scenarios"} : options.targets;
  std::vector<Term> terms;
  std::vector<std::string> unusable;
  ComponentNames missing;  // of all targets, so that the command starts again only once
  std::ostringstream notes;
  for (const Target& target : targets_of(where, console, notes)) {
    try {
      for (const scenario::Scenario& each : load_target(target, {}, console))
        terms.push_back({"scenario", label_of(each.plan), each.system->name, each.plan.name, {}});
    } catch (const scenario::BadScenario& bad) {
      unusable.emplace_back(bad.what());
    } catch (const NotBuilt& needed) {
      missing.insert(needed.components().begin(), needed.components().end());
    }
  }
  require_built(std::move(missing));
  console.err << notes.str();
  if (terms.empty()) throw BadInput(fmt::format("found no valid scenario\n{}", fmt::join(unusable, "\n")));
  for (const std::string& text : unusable) console.err << text << '\n';
  return terms;
}

int list_command(Console& console, const ListOptions& options) {
  if (!options.kind.empty()) check_kind(options.kind);
  require_system(console, options.system);
  const std::vector<const System*>& known = known_systems(console);
  std::vector<Term> terms;
  if (options.kind == "scenarios" || options.kind == "scenario") {
    terms = scenario_terms(options, console);
  } else if (options.kind == "terms" || options.kind == "term") {
    terms = standard_terms();
  } else {
    for (Term& term : glossary(options.system.empty() ? systems_of(console) : built_systems(console)))
      if (is_listed_under(term, options.kind)) terms.push_back(std::move(term));
  }
  if (!options.system.empty()) {
    std::vector<std::string> names;
    for (const System* system : known) names.push_back(system->name);
    if (!sim::contains(names, options.system))
      throw BadInput(fmt::format("unknown system \"{}\"{}", options.system, did_you_mean(options.system, names)));
    std::erase_if(terms, [&](const Term& term) { return term.system != options.system; });
  }
  if (options.json) {
    Json list = Json::array();
    for (const Term& term : terms) list.push_back(entry_of(term));
    const Json json{{"schema", "orrery.list/1"}, {"terms", std::move(list)}};
    console.out << json.dump(2) << '\n';
  } else if (options.kind.empty()) {
    for (const std::string_view kind : term_kinds()) {
      const auto count = std::ranges::count_if(terms, [&](const Term& term) { return term.kind == kind; });
      const char* const meaning = kind == "claim" ? " (properties)" : kind == "rare_path" ? " (buggify points)" : "";
      if (count > 0) console.out << fmt::format("{:>5} {}{}\n", count, plural(kind), meaning);
    }
  } else {
    write_terms(console, terms);
  }
  return as_expected;
}

}  // namespace

Action add_list(Program& program) {
  const auto options = std::make_shared<ListOptions>();
  Arguments command = program.command("list", "list systems, properties, mutants, scenarios, operations and more",
                                      "  orrery list invariants --system raft\n"
                                      "  orrery list scenarios scenarios/raft");
  command.option("KIND", options->kind,
                 fmt::format("{}; omit it to count the names of each kind", fmt::join(kind_names(), ", ")));
  command.list("TARGET", options->targets,
               "for `list scenarios`: the files or directories to search (default: scenarios)");
  command.option("--system NAME", options->system,
                 "list only the names that this system defines, such as its properties or mutants");
  command.flag("--json", options->json, "print the report as JSON");
  return [options](Console& console) { return list_command(console, *options); };
}

}  // namespace orrery::tools
