// orrery figures: scenarios in, one page of published figures beside measured ones out.
#include <filesystem>
#include <memory>
#include <ostream>
#include <string>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/teach/pages/figures_page.hpp"

namespace orrery::tools {
namespace {

struct FiguresOptions {
  Selection selection;
  std::string output;
};

int figures_command(Console& console, const FiguresOptions& options) {
  if (std::filesystem::path(options.output).extension() != ".html")
    throw BadInput(fmt::format("{}: expected a name that ends in .html", options.output));
  OutputFile file(options.output, OutputKind::page);
  std::string command = program_name() + " figures";
  for (const std::string& target : options.selection.targets) command += " " + shell_word(target);
  if (!options.selection.keyword.empty()) command += " -k " + shell_word(options.selection.keyword);
  command += " -o " + shell_word(options.output);
  const FiguresPage page =
      figures_page(load_all(options.selection, console), command, figures_within(options.output), console);
  file.write(page.html);
  file.commit();
  if (console.verbosity >= 0)
    console.err << fmt::format("wrote {}: {}, {} outside the tolerance\n", options.output,
                               counted(page.figures, "published result"), page.missed);
  return page.missed == 0 ? as_expected : finding;
}

}  // namespace

Action add_figures(Program& program) {
  const auto options = std::make_shared<FiguresOptions>();
  Arguments command = program.command("figures", "write a page that compares published results with simulated ones",
                                      "  orrery figures scenarios/papers -o papers.html\n"
                                      "  orrery figures scenarios/papers/raft-split-votes.json -o split-votes.html");
  command.list("TARGET", options->selection.targets, "FILE, DIR or FILE#variant");
  command.option("-k WORDS", options->selection.keyword,
                 "select scenarios whose FILE#variant, sweep or name contains this text");
  command.required("-o,--output FILE", options->output, "the page to write: .html, with the diagrams embedded");
  return [options](Console& console) { return figures_command(console, *options); };
}

}  // namespace orrery::tools
