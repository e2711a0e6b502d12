// orrery merge: the reports of the shards of a campaign in, the report of the whole out.
#include <memory>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

#include "tools/base/console/failure.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/engine/fuzz/report_json.hpp"
#include "tools/report/fuzz/fuzz_summary.hpp"
#include "tools/report/results/measurement_csv.hpp"

namespace orrery::tools {
namespace {

struct MergeOptions {
  std::vector<std::string> files;
  std::string summary;
  std::string csv;
  bool json = false;
};

int merge_command(Console& console, const MergeOptions& options) {
  if (options.files.empty()) throw BadInput("nothing selected: expected the report.json of each shard");
  check_csv_path(options.csv);
  check_output(options.summary, OutputKind::summary);
  std::vector<std::pair<std::string, std::string>> texts;
  texts.reserve(options.files.size());
  for (const std::string& file : options.files) texts.emplace_back(file, text_of(file, console));
  campaign::Report whole = campaign::read_merged_reports(texts);
  if (!options.summary.empty()) write_output(options.summary, OutputKind::summary, markdown_summary(whole));
  if (!options.csv.empty()) write_output(options.csv, OutputKind::csv, csv_of(rows_of(whole)));
  console.out << (options.json ? campaign::text_of(whole) : plain_summary(whole, "", console.verbosity > 0));
  if (whole.interrupted) return interrupted;
  return exit_status_of(campaign::tallies_of(whole));
}

}  // namespace

Action add_merge(Program& program) {
  const auto options = std::make_shared<MergeOptions>();
  Arguments command = program.command("merge", "merge the reports of a sharded fuzzing campaign",
                                      "  orrery merge out/shard-*/report.json --json > report.json\n"
                                      "  orrery merge out/shard-*/report.json --summary summary.md");
  command.list("REPORT", options->files, "the report.json of each shard");
  command.option("--summary FILE", options->summary, "write a summary in Markdown");
  command.option("--csv FILE", options->csv, std::string(csv_help));
  command.ignored_flag("--strict");
  command.flag("--json", options->json, "print the merged report as JSON, like fuzz --json");
  return [options](Console& console) { return merge_command(console, *options); };
}

}  // namespace orrery::tools
