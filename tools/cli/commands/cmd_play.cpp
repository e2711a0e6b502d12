// orrery play: writes an interactive web page for a scenario. tools/web/build builds the page; this command only
// inserts the scenario.
#include <filesystem>
#include <memory>
#include <ostream>
#include <string>

#include <fmt/format.h>

#include "tools/base/console/browser.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/not_built.hpp"
#include "tools/base/input/formatting.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/engine/shrink/failing_seed.hpp"
#include "tools/render/html/web_page.hpp"
#include "tools/report/results/report_json.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;

struct PlayOptions {
  Selection selection;
  std::string output;
};

/// The scenario as a <script> data block, escaped so that its text cannot close the block.
std::string block_of(const scenario::Scenario& scenario) {
  const Json run{{"file", scenario.file}, {"text", formatted(scenario::resolved(scenario))}};
  std::string text = run.dump(-1, ' ', false, Json::error_handler_t::replace);
  for (std::size_t at = text.find('<'); at != std::string::npos; at = text.find('<', at))
    text.replace(at, 1, "\\u003c");
  return fmt::format("<script type=\"application/json\" id=\"run\">{}</script>", text);
}

/// The data block for the named scenario, or the page's default if none was named. Sets `name` to the scenario's name.
std::string run_block(Console& console, PlayOptions& options, std::string& name) {
  if (options.selection.targets.empty()) return std::string(place_of_run);
  if (options.selection.overrides.seed) {  // the page reads the seed from the scenario
    options.selection.overrides.set.push_back(fmt::format("seed={}", *options.selection.overrides.seed));
    options.selection.overrides.seed.reset();
  }
  const std::vector<scenario::Scenario> scenarios = load_all(options.selection, console);
  const scenario::Scenario& scenario = the_scenario(scenarios, "play needs");
  name = fs::path(scenario.file).stem().string();
  if (!scenario.plan.variant.empty()) name += "-" + scenario.plan.variant;
  return block_of(scenario);
}

int play_command(Console& console, PlayOptions options) {
  std::string name = "orrery";
  const std::string block = run_block(console, options, name);
  check_output(options.output, OutputKind::page);
  std::string page = web_page().value_or("");
  if (page.empty()) throw NotBuilt({web_component});
  page.replace(page.find(place_of_run), place_of_run.size(), block);
  const bool shown = options.output.empty();
  const std::string path = shown ? place_for_browser(name).string() : options.output;
  write_output(path, OutputKind::page, page);
  if (console.verbosity >= 0) console.err << "wrote " << path << '\n';
  if (shown && !open_page(path)) console.err << "open it in a browser\n";
  return as_expected;
}

}  // namespace

Action add_play(Program& program) {
  const auto options = std::make_shared<PlayOptions>();
  Arguments command =
      program.command("play", "open a run in the browser: step through it, change it, and find why it fails",
                      "  orrery play\n"
                      "  orrery play leader-crash\n"
                      "  orrery play 'scenarios/raft/figure-8.json#by-count' -o figure-8.html");
  command.list("TARGET", options->selection.targets,
               "one scenario: FILE, FILE#variant or - for standard input; omit it to choose in the page");
  add_overrides(command, options->selection.overrides);
  command.option("-o,--output FILE", options->output,
                 "write the page to this file without opening it; append #end, #event=N or #at=1.2s to its URL to "
                 "start at that point");
  return [options](Console& console) { return play_command(console, *options); };
}

}  // namespace orrery::tools
