// The tests are loaded into memory before any code of the submission runs, so its build cannot change them.
#include "tools/teach/labs/grader/grading.hpp"

#include <algorithm>
#include <array>
#include <ostream>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>
#include <unistd.h>

#include "algorithms/process/digest.hpp"
#include "sim/scenario/migration/old_keys.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/input/needed_programs.hpp"
#include "tools/base/output/directories.hpp"
#include "tools/base/output/output_directory.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/engine/executor/supervision.hpp"
#include "tools/intercept/linux/sandbox/confinement.hpp"
#include "tools/intercept/linux/scheduler/program.hpp"
#include "tools/teach/labs/grader/manifest.hpp"
#include "tools/teach/labs/grader/reports.hpp"
#include "tools/teach/labs/grader/stage_runs.hpp"

namespace orrery::labs {
namespace {

namespace fs = std::filesystem;
using tools::BadInput;

constexpr const char* results = "results";

/// Tags for the messages that the grading process sends.
constexpr char trouble_piece = 't';
constexpr char stage_piece = 's';
constexpr char warning_piece = 'w';

struct Task {
  Stage stage;
  std::uint64_t number;
  Tests tests;
  campaign::Seeds seeds;

  [[nodiscard]] StageGrade ungraded() const {
    return {number, stage.name, stage.title, stage.points, seeds.size().value_or(0)};
  }
};

std::string hint_for(const Stage& stage, const std::string& claim) {
  static const Hints usual{
      {"lab.runs_on",
       "The log has everything that the node printed. A node exits on an uncaught exception, or if it uses too much "
       "memory."},
      {"lab.initialises",
       "The lab's framework responds to the init message for you. Does your program start the framework, and is "
       "standard output flushed?"},
      {"lab.well_formed",
       "The stage description lists the fields of each message. Write logs to standard error, because standard output "
       "is only for messages."},
      {"lab.within_limits", "Is there an infinite loop? Do two nodes keep responding to each other's responses?"}};
  for (const Hints* hints : {&stage.hints, &usual})
    if (const auto found = hints->find(claim); found != hints->end()) return found->second;
  return {};
}

std::vector<std::uint64_t> numbers_of(const Manifest& manifest, const std::vector<std::string>& wanted) {
  std::vector<std::string> names;
  std::vector<std::uint64_t> numbers;
  std::vector<std::string> unknown = wanted;
  for (const Stage& stage : manifest.stages) {
    names.push_back(stage.name);
    if (std::erase(unknown, stage.name) + std::erase(unknown, std::to_string(names.size())) > 0 || wanted.empty())
      numbers.push_back(names.size());
  }
  if (!unknown.empty())
    throw BadInput(fmt::format("--stage: expected 1 to {} or one of {}, found \"{}\"{}", names.size(),
                               fmt::join(names, ", "), unknown.front(), tools::did_you_mean(unknown.front(), names)));
  return numbers;
}

std::vector<Task> tasks_of(const fs::path& lab, const Manifest& manifest, const std::string& command,
                           const Grading& grading, tools::Console& console) {
  tools::Overrides overrides;
  overrides.set = {"system.command=" + nlohmann::json(command).dump()};
  std::vector<Task> tasks;
  for (const Stage& stage : manifest.stages) {
    const std::uint64_t number = tasks.size() + 1;
    tasks.push_back({stage, number,
                     load_target({(lab / stage.tests).lexically_normal().string(), ""}, overrides, console),
                     grading.seeds.value_or(campaign::Seeds::parse(std::to_string(stage.seeds), 1))});
  }
  return tasks;
}

/// A digest of everything that determines a grade, except the submission.
std::string digest_of(const std::vector<Task>& tasks) {
  std::string all;
  for (const Task& task : tasks) {
    all += fmt::format("{} {} {}\n", task.stage.name, task.stage.points, task.seeds.text());
    for (const scenario::Scenario& test : task.tests) {
      scenario::JsonValue root = test.document.root;
      if (scenario::JsonValue* const system = root.members.value_of("system")) system->members.erase("command");
      all += scenario::hashed_text(std::move(root));
    }
  }
  return fmt::format("{:08x}", mix(name_hash(all), all.size()) >> 32U);
}

/// A submission that has only source files is built and run with the lab's commands.
Recipe recipe_of(const fs::path& submission, const fs::path& lab) {
  std::error_code unknown;
  const fs::path own = fs::canonical(submission / recipe_name, unknown);
  // It is read outside the sandbox, and its errors quote it.
  if (!own.empty() && !programs::is_within(own.native(), fs::canonical(submission).native()))
    throw BadInput(fmt::format("{}: expected a file of the submission, found a link that leads out of it",
                               (submission / recipe_name).string()));
  Recipe recipe = recipe_in(own.empty() ? lab : submission);
  for (const auto& [name, package] : recipe.needs)
    if (const std::string missing = tools::missing_program({name, package}); !missing.empty()) throw BadInput(missing);
  return recipe;
}

/// Only the lab's recipe can add to the toolchains: a submission's could name any file.
programs::VisiblePaths visible_paths_of(const Grading& grading, const Recipe& recipe) {
  std::error_code unknown;
  std::vector<std::string> commands;
  if (!grading.tests) {
    for (const auto& [name, package] : recipe.needs)
      if (!name.contains('/')) commands.push_back(name);
  } else if (fs::exists(*grading.tests / recipe_name, unknown)) {
    for (const auto& [name, package] : recipe_in(*grading.tests).needs) commands.push_back(name);
  }
  return programs::paths_visible_to_submission(commands, grading.hidden);
}

/// Landlock is enough for the user's own program, but not for one that may be hostile.
void check_confinement(const Grading& grading, tools::Console& console) {
  using enum programs::Confinement::Kind;
  const programs::Confinement::Kind kind = programs::Confinement::available();
  if (kind == namespaces || (kind == landlock && !grading.tests)) return;
  const char* const lack = kind == landlock ? "no mount namespaces" : "neither mount namespaces nor Landlock";
  if (!grading.may_be_unconfined)
    throw BadInput(
        fmt::format("cannot sandbox submissions, because this machine allows {}; `orrery doctor` says what to change, "
                    "and --unconfined grades them anyway",
                    lack));
  console.err << fmt::format("note: not {}sandboxed, because this machine allows {}\n",
                             kind == landlock ? "fully " : "", lack);
}

/// Checks that this machine can run programs, so that a broken machine is not mistaken for a failing submission.
void try_machine() {
  try {
    programs::Folders folders;
    const programs::Command command{"true", folders.of("n1"), {}};
    programs::Sandbox sandbox(command);
    programs::NodeDisk disk(programs::FileSystemKind::durable, command.places);
    const programs::Program program({"n1"}, {}, sandbox, disk);
  } catch (const programs::NotAllowed& error) {
    throw BadInput(error.what());
  }
}

constexpr std::array explanation_files{"run.json", "run.log", "run.svg", "small.json", "small.log", "small.svg"};

void clear_earlier_explanation(const fs::path& folder) try {
  tools::OutputDirectory directory(folder);
  // Earlier versions kept no record of their files, but their log identifies the directory.
  if (!directory.lists(folder / "run.json") && is_of_kind(folder / "run.log", tools::OutputKind::log))
    for (const char* name : explanation_files) directory.adopt(folder / name);
  directory.clear();
  tools::remove_empty_directory(folder);
} catch (const BadInput&) {  // a read-only directory
}

/// A submission still gets its grade if these files cannot be written.
std::vector<std::string> explanation_of(const Task& task, const Failure& failure, const Grading& grading,
                                        const std::function<void(std::string_view)>& warn) {
  const fs::path folder = fs::path(results) / task.stage.name;
  std::error_code failed;
  const tools::OutputDirectory recorded(folder);
  try {
    tools::create_output_directory(folder);
    tools::write_output(folder / "run.json", tools::OutputKind::unmarked, scenario_of_run(task.tests, failure.seed));
  } catch (const BadInput& error) {
    warn(fmt::format("the failing run was not saved: {}", error.what()));
    return {};
  }
  grading.explain(folder, failure);
  std::vector<std::string> files;
  for (const char* name : explanation_files) {
    const fs::path file = folder / name;
    if (!fs::exists(file, failed)) continue;
    if (recorded.lists(file))
      files.push_back(file.string());
    else
      warn(fmt::format("{} is not a result of this run and was not changed; move it away to get all results",
                       file.string()));
  }
  return files;
}

/// Runs in the grading process.
void work_on(const programs::Confinement& sandbox, const Recipe& recipe, const std::vector<Task>& tasks,
             const Grading& grading, tools::Channel& done) {
  const auto put = [&done](char piece, std::string_view text) {
    done.send(piece, text);
    done.flush();
  };
  sandbox.enter();
  try_machine();
  for (const Task& task : tasks)
    if (grading.explain) clear_earlier_explanation(fs::path(results) / task.stage.name);
  if (const std::string trouble = recipe.build.empty() ? "" : sandbox.run_build(recipe.build); !trouble.empty())
    return put(trouble_piece, trouble);
  std::vector<StageGrade> stages;
  for (const Task& task : tasks) {
    StageGrade& stage = stages.emplace_back(task.ungraded());
    stage.failure = first_failure(task.tests, task.seeds, grading.jobs);
    stage.passed = !stage.failure;
    if (stage.failure) stage.failure->hint = hint_for(task.stage, stage.failure->claim);
    put(stage_piece, text_of(stage));
  }
  const auto failed = std::ranges::find(stages, false, &StageGrade::passed);
  if (failed == stages.end() || !failed->failure || !grading.explain) return;
  failed->files = explanation_of(tasks[static_cast<std::size_t>(failed - stages.begin())], *failed->failure, grading,
                                 [&](std::string_view text) { put(warning_piece, text); });
  put(stage_piece, text_of(*failed));
}

}  // namespace

std::optional<Grade> grade(const std::string& submission, const Grading& grading, tools::Console& console) {
  const fs::path lab = grading.tests.value_or(submission);
  const Manifest manifest = manifest_in(lab);
  Grade grade{manifest.title, submission, ""};
  Recipe recipe{"", "false", {}};
  try {
    recipe = recipe_of(submission, lab);
  } catch (const std::runtime_error& error) {
    if (!grading.tests) throw;
    grade.trouble = error.what();
  }
  std::vector<Task> tasks = tasks_of(lab, manifest, recipe.run, grading, console);
  grade.tests = digest_of(tasks);
  const std::vector<std::uint64_t> wanted = numbers_of(manifest, grading.stages);
  std::erase_if(tasks, [&](const Task& task) { return std::ranges::find(wanted, task.number) == wanted.end(); });
  check_confinement(grading, console);
  const programs::Confinement sandbox(submission, visible_paths_of(grading, recipe));
  grade.is_confined = programs::Confinement::available() == programs::Confinement::Kind::namespaces;
  grading.listen(grade);
  const auto take = [&](char piece, std::string_view text) {
    if (piece == trouble_piece) grade.trouble = text;
    if (piece == warning_piece) console.err << fmt::format("warning: {}\n", tools::visible(text));
    if (piece != stage_piece) return;
    StageGrade stage = stage_from(text);
    const auto known = std::ranges::find(grade.stages, stage.number, &StageGrade::number);
    if (known != grade.stages.end()) {
      *known = std::move(stage);
      return;
    }
    grade.stages.push_back(std::move(stage));
    grading.listen(grade);
  };
  const tools::InterruptWatch watch;
  tools::ProcessLimits limits;
  limits.interrupted = tools::InterruptWatch::interrupted;
  if (grade.trouble.empty())
    if (const auto death = tools::supervise(
            [&](tools::Channel& done) { work_on(sandbox, recipe, tasks, grading, done); }, take, limits))
      throw tools::Defect(
          fmt::format("the process that grades {} died: {}\n{}", submission, death->how, death->output));
  if (tools::InterruptWatch::interrupted()) return std::nullopt;
  while (grade.stages.size() < tasks.size()) {
    grade.stages.push_back(tasks[grade.stages.size()].ungraded());
    grading.listen(grade);
  }
  return grade;
}

}  // namespace orrery::labs
