// orrery draw: a trace file, or a scenario that is run for it, in; pictures out.
#include <algorithm>
#include <filesystem>
#include <memory>
#include <new>
#include <optional>
#include <ostream>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/input/trace_file.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/cli/commands/extensions.hpp"
#include "tools/render/diagrams/output/render.hpp"
#include "tools/render/exports/exports.hpp"
#include "tools/report/diagrams/drawing.hpp"
#include "tools/report/diagrams/drawing_names.hpp"
#include "tools/report/diagrams/picture_runs.hpp"
#include "tools/report/diagrams/sweeping.hpp"
#include "tools/report/diagrams/tracing.hpp"

namespace orrery::tools {
namespace {

enum class SheetFor { student, answers };

struct DrawOptions {
  std::vector<std::string> subjects;
  std::string output;
  std::string until;
  const exports::Export* as = nullptr;  ///< null: a picture
  std::optional<SheetFor> sheet;        ///< nothing: no exercise
  Overrides overrides;
  DrawingWords words;
};

OutputKind output_kind_of(const DrawOptions& options) {
  if (options.sheet) return OutputKind::page;
  return options.as != nullptr ? OutputKind::exported_run : OutputKind::diagram;
}

/// `scenario`: what a trace has not. Absent: nothing more.
std::string sheet_text(const DrawOptions& options, const Subject& subject,
                       const std::optional<scenario::Scenario>& scenario) {
  return exercise_sheet(subject.recording, scenario ? &*scenario : nullptr, options.sheet == SheetFor::answers,
                        options.output);
}

std::string export_text(const DrawOptions& options, const Drawing& drawing, const diagrams::Recording& recording) {
  const exports::Export& format = *options.as;
  const diagrams::ViewOptions asked = (format.whole ? drawing_of(nullptr, options.words) : drawing).options;
  return format.write(recording, asked, drawing.presentation);
}

/// A text for another tool, or a page. `make` may throw std::invalid_argument; `name` is for that error.
template <class Make>
void write_text(const DrawOptions& options, const std::string& name, Console& console, Make&& make) {
  OutputFile file(options.output, output_kind_of(options));
  std::string caution;
  try {
    const std::string text = make();
    if (options.as != nullptr && options.as->caution != nullptr) caution = options.as->caution(text);
    file.write(text);
  } catch (const std::invalid_argument& error) {
    throw BadInput(fmt::format("{}: {}", name, error.what()));
  }
  file.commit();
  if (console.verbosity < 0) return;
  console.err << "wrote " << options.output << '\n';
  if (!caution.empty()) console.err << "warning: " << options.output << ": " << caution << '\n';
}

Overrides with_curves(const DrawOptions& options) {
  Overrides overrides = options.overrides;
  for (const std::string& setting : curve_settings(options.words)) overrides.set.push_back(setting);
  return overrides;
}

/// All runs of a scenario in one picture, or as a text for another tool.
int draw_sweep(const DrawOptions& options, const std::vector<scenario::Scenario>& all, const Drawing& drawing,
               Console& console) {
  check_taken(options.words, *drawing.view);
  if (options.subjects.size() > 1)
    throw BadInput(
        fmt::format("the view {} takes one scenario, found {}", drawing.view->name, options.subjects.size()));
  if (!options.until.empty()) throw BadInput(fmt::format("--until does not apply to the view {}", drawing.view->name));
  const std::vector<scenario::Scenario> scenarios = one_chart(all, drawing, console);
  const diagrams::SweepResults results = run_sweep(scenarios, drawing, options.overrides, console);
  if (options.as == nullptr)
    draw_results(options.output, drawing, results, options.subjects.front(), &console);
  else
    write_text(options, options.subjects.front(), console,
               [&] { return options.as->write_results(results, drawing.options); });
  return as_expected;
}

int draw_command(Console& console, DrawOptions options) try {
  if (options.subjects.empty() && !console.default_target.empty()) options.subjects = {console.default_target};
  if (options.as != nullptr && options.sheet) throw BadInput("--as and --sheet cannot be used together");
  if (options.sheet && std::filesystem::path(options.output).extension() != ".html")
    throw BadInput(fmt::format("{}: expected a file name that ends in .html for an exercise sheet", options.output));
  const bool picture = options.as == nullptr && !options.sheet;
  if (picture) diagrams::check_ending(options.output);
  const bool of_results = options.as != nullptr && options.as->write_results != nullptr;
  if (options.as != nullptr && !of_results)
    refuse_drawing(options.words, fmt::format("--as {}", options.as->name),
                   fmt::format("{} rename hide order ", options.as->takes));
  if (options.sheet) refuse_drawing(options.words, "--sheet", "");
  check_drawing(options.words);
  if (options.subjects.empty()) throw BadInput("nothing to draw: name a trace or a scenario");
  check_output(options.output, output_kind_of(options));
  std::vector<Subject> subjects;
  std::optional<scenario::Scenario> scenario;
  std::optional<Drawing> own;  ///< what the scenario's runs are drawn by
  for (const std::string& word : options.subjects) {
    if (is_trace(word)) {
      Taken taken = take(word, options.overrides, options.until, "a diagram needs", console);
      subjects.push_back(std::move(taken.subject));
      continue;
    }
    std::vector<scenario::Scenario> scenarios = load_all({{word}, with_curves(options), {}}, console);
    const bool is_whole = picture && options.subjects.size() == 1 && options.until.empty();
    const Drawing drawing =
        is_whole ? drawing_for_all(scenarios, options.words) : drawing_of(&scenarios.front(), options.words);
    if (of_results && !drawing.view->of_samples)
      throw BadInput(fmt::format("--as {} exports a distribution; use it with --view cdf", options.as->name));
    if (of_results || (picture && is_of_results(drawing))) return draw_sweep(options, scenarios, drawing, console);
    if (options.sheet && console.verbosity >= 0)
      for (const SheetProblem& each : sheet_problems(scenarios)) console.err << "warning: " << each.text << '\n';
    if (options.sheet) scenarios = {first_run(scenarios, console)};
    if (!picture || drawing.view->scenes == nullptr) {
      Taken taken = taken_of(scenarios, options.overrides, options.until, "a diagram needs");
      subjects.push_back(std::move(taken.subject));
      if (!scenario) scenario = std::move(taken.scenario);
      continue;
    }
    check_taken(options.words, *drawing.view);
    if (options.subjects.size() > 1) static_cast<void>(the_one_run(scenarios, "each of two diagrams needs"));
    PictureRuns runs = picture_runs(scenarios, options.words, options.overrides, options.until, console);
    for (Subject& subject : runs.subjects) subjects.push_back(std::move(subject));
    if (own && own->options.to && (!runs.drawing.options.to || *own->options.to < *runs.drawing.options.to))
      runs.drawing.options.to = own->options.to;
    own = std::move(runs.drawing);
    scenario = *runs.runs.front();
  }
  const Drawing drawing = own ? *own : drawing_of(scenario ? &*scenario : nullptr, options.words);
  if (picture && !own) check_taken(options.words, *drawing.view);
  check_presentation(options.words, subjects);
  if (options.as != nullptr && options.as->takes.contains(" show ")) check_entries_match(drawing, subjects, &console);
  if (options.as != nullptr) warn_of_unmatched_names(drawing, subjects, console);
  if (picture)
    draw_to(options.output, drawing, subjects, &console);
  else if (options.as != nullptr && of_results)
    throw BadInput(
        fmt::format("--as {} needs many runs, but {} is a single run", options.as->name, subjects.front().name));
  else if (subjects.size() == 1)
    write_text(options, subjects.front().name, console, [&] {
      return options.sheet ? sheet_text(options, subjects.front(), scenario)
                           : export_text(options, drawing, subjects.front().recording);
    });
  else
    throw BadInput(fmt::format("--{} takes one run, found {}", options.sheet ? "sheet" : "as", subjects.size()));
  return as_expected;
} catch (const std::bad_alloc&) {
  // Only the recording of a diagram is limited to its window.
  if (options.as != nullptr || options.sheet || std::ranges::any_of(options.subjects, is_trace)) throw;
  throw BadInput("not enough memory to draw this run; select a shorter part of it with --from and --to");
}

}  // namespace

Action add_draw(Program& program) {
  const auto options = std::make_shared<DrawOptions>();
  Arguments command =
      program.command("draw", "draw a diagram of a run, from a trace or a scenario",
                      "  orrery draw t.jsonl -o crash.pdf --from 950ms --to 1.4s --theme print\n"
                      "  orrery draw 'scenarios/raft/lost-fsync.json#lying' --view past -o why.svg\n"
                      "  orrery draw scenarios/raft/leader-crash.json --as perfetto -o crash.json\n"
                      "  orrery draw FILE --sweep network.loss=0,0.1 --view sweep --y messages.sent -o s.svg");
  command.list("TRACE|TARGET", options->subjects,
               "a trace from `orrery run --trace`, FILE or FILE#variant; two are compared or drawn side by side");
  command.required("-o,--output FILE", options->output,
                   "the output file: .svg, .png, .pdf or .dot (.html with --sheet, any name with --as); several pages "
                   "also go to FILE-1.svg ...");
  std::vector<std::pair<std::string, const exports::Export*>> formats;
  std::string about = "instead of a diagram, export text for another tool:";
  for (const exports::Export& format : exports::exports()) {
    formats.emplace_back(format.name, &format);
    about += fmt::format("\n{}: {}", format.name, format.help);
  }
  command.choice<const exports::Export*>("--as", options->as, std::move(formats), about.c_str());
  command.choice<std::optional<SheetFor>>(
      "--sheet", options->sheet, {{"student", SheetFor::student}, {"answers", SheetFor::answers}},
      "instead of a diagram, write an exercise sheet (.html) with the scenario's questions");
  add_drawing(command, options->words);
  add_overrides(command, options->overrides);
  command.option("--until EVENT|TIME", options->until, "stop the scenario at this event or time");
  return [options](Console& console) { return draw_command(console, *options); };
}

}  // namespace orrery::tools
