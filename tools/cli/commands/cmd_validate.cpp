// orrery validate: are these scenarios that could be run? Every file is looked at, every error reported.
#include <memory>
#include <ostream>
#include <sstream>

#include <fmt/format.h>

#include "sim/scenario/error.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/formatting.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/cli/commands/extensions.hpp"
#include "tools/report/results/report_json.hpp"

namespace orrery::tools {
namespace {

struct ValidateOptions {
  std::vector<std::string> targets;
  Overrides overrides;
  bool resolve = false;
  bool json = false;
  bool sheets = false;
};

struct Checked {
  Target target;
  std::vector<scenario::Scenario> scenarios;
  std::vector<scenario::ScenarioError> errors;
  std::vector<SheetProblem> findings{};
};

Checked check(const Target& target, const Overrides& overrides, bool sheets, Console& console) {
  Checked checked{target, {}, {}};
  try {
    checked.scenarios = load_target(target, overrides, console);
    if (sheets) checked.findings = sheet_problems(checked.scenarios);
  } catch (const scenario::BadScenario& bad) {
    checked.errors = bad.errors();
  } catch (const BadInput& bad) {
    scenario::ScenarioError error;
    error.file = target.file;
    error.message = bad.what();
    if (const std::string begin = target.file + ": "; error.message.starts_with(begin))
      error.message.erase(0, begin.size());
    checked.errors.push_back(std::move(error));
  }
  return checked;
}

Json findings_json(const std::vector<SheetProblem>& findings) {
  Json list = Json::array();
  for (const SheetProblem& each : findings) {
    Json item{{"kind", each.kind},       {"variant", each.variant},     {"path", each.where.path},
              {"line", each.where.line}, {"column", each.where.column}, {"message", each.where.message}};
    list.push_back(std::move(item));
  }
  return list;
}

Json json_of(const Checked& checked, const ValidateOptions& options) {
  Json plans = Json::array();
  for (const scenario::Scenario& each : checked.scenarios) {
    const sim::Plan& plan = each.plan;
    Json item{{"scenario", plan.name}, {"variant", plan.variant}, {"sweep", plan.sweep}, {"runs", plan.runs}};
    if (options.resolve) item["resolved"] = scenario::parse_json(formatted(scenario::resolved(each)));
    plans.push_back(std::move(item));
  }
  Json errors = Json::array();
  for (const scenario::ScenarioError& error : checked.errors) {
    Json item{{"path", error.path},       {"line", error.line},         {"column", error.column},
              {"message", error.message}, {"expected", error.expected}, {"nearest", error.nearest}};
    errors.push_back(std::move(item));
  }
  Json json;
  json["file"] = checked.target.file;
  json["valid"] = checked.errors.empty();
  json["plans"] = std::move(plans);
  json["errors"] = std::move(errors);
  if (options.sheets) json["findings"] = findings_json(checked.findings);
  return json;
}

void write_checked(Console& console, const Checked& checked, bool quiet) {
  for (const SheetProblem& each : checked.findings) console.err << each.text << '\n';
  if (!checked.errors.empty())
    console.err << scenario::text_of(checked.errors) << '\n';
  else if (!quiet)
    console.out << fmt::format("{}: {} ({}){}\n", checked.target.file, console.painted(Paint::good, "valid"),
                               counted(checked.scenarios.size(), "plan"),
                               checked.findings.empty() ? "" : ", " + counted(checked.findings.size(), "finding"));
}

/// One document as it is; several as a list, in the order of targets, variants and sweep points.
void write_documents(Console& console, const std::vector<Checked>& all) {
  scenario::JsonValue list;
  list.kind = scenario::JsonValue::Kind::array;
  for (const Checked& checked : all)
    for (const scenario::Scenario& each : checked.scenarios) list.items.push_back(scenario::resolved(each));
  console.out << formatted(list.items.size() == 1 ? list.items.front() : list);
}

int validate_command(Console& console, const ValidateOptions& options) {
  Overrides overrides = options.overrides;
  if (overrides.seed && options.resolve) {  // what is printed has to say so itself
    overrides.set.push_back(fmt::format("seed={}", *overrides.seed));
    overrides.set.emplace_back("runs=1");
  }
  std::vector<Checked> all;
  bool good = true;
  bool found = false;
  std::ostringstream notes;
  for (const Target& target : targets_of(options.targets, console, notes)) {
    all.push_back(check(target, overrides, options.sheets, console));
    found = found || !all.back().findings.empty();
    good = good && all.back().errors.empty();
  }
  console.err << notes.str();
  if (!options.json)  // only now: a later file may need a component, and then the command starts again
    for (const Checked& checked : all) write_checked(console, checked, options.resolve || console.verbosity < 0);
  if (options.json) {
    Json files = Json::array();
    for (const Checked& checked : all) files.push_back(json_of(checked, options));
    const Json json{{"schema", "orrery.validate/1"}, {"valid", good}, {"files", std::move(files)}};
    console.out << json.dump(2, ' ', false, Json::error_handler_t::replace) << '\n';
  } else if (options.resolve && good) {
    write_documents(console, all);
  }
  if (!good) return bad_input;
  return found ? finding : as_expected;
}

}  // namespace

Action add_validate(Program& program) {
  const auto options = std::make_shared<ValidateOptions>();
  Arguments command = program.command("validate", "check scenarios without running them",
                                      "  orrery validate scenarios\n"
                                      "  orrery validate 'my-scenario.json#slow' --resolve");
  command.list("TARGET", options->targets, "FILE, DIR, FILE#variant or - for standard input");
  add_overrides(command, options->overrides);
  command.flag("--resolve", options->resolve,
               "print the scenario as it will run, with the files that it extends merged in and the first seed's "
               "random choices filled in; several scenarios are printed as a list");
  command.flag("--sheets", options->sheets,
               "also run the scenario's exercises, and report questions that cannot be answered from the exercise "
               "sheet (exit status 1)");
  command.flag("--json", options->json, "print the report as JSON");
  return [options](Console& console) { return validate_command(console, *options); };
}

}  // namespace orrery::tools
