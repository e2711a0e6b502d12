// orrery merge: the reports of the shards of a campaign in, the report of the whole out.
#include <ctime>
#include <filesystem>
#include <memory>
#include <ostream>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "tools/base/console/failure.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/engine/fuzz/report_json.hpp"
#include "tools/report/fuzz/fuzz_summary.hpp"
#include "tools/report/results/junit.hpp"
#include "tools/report/results/measurement_csv.hpp"

namespace orrery::tools {
namespace {

struct MergeOptions {
  std::vector<std::string> files;
  std::string summary;
  std::string junit;
  std::string csv;
  bool json = false;
};

/// The files of a failure are beside the report of the shard that ran its representative seed, if they were kept.
FailureDirectories directories_of(const campaign::Report& whole,
                                  const std::vector<std::pair<std::string, std::string>>& texts) {
  FailureDirectories directories;
  if (whole.groups.empty()) return directories;
  for (const auto& [file, text] : texts) {
    const std::filesystem::path path(file);
    const std::filesystem::path directory = path.has_parent_path() ? path.parent_path() : ".";
    const campaign::Report shard = campaign::read_report(file, text);
    std::error_code failed;
    for (const auto& [own_id, own] : shard.groups)
      for (const auto& [id, group] : whole.groups)
        if (own.scenario == group.scenario && own.seed == group.seed &&
            is_regular_file(directory / group.reproduction.file, failed))
          directories.of_group[id] = directory.string();
  }
  return directories;
}

int merge_command(Console& console, const MergeOptions& options) {
  if (options.files.empty()) throw BadInput("nothing selected: expected the report.json of each shard");
  check_csv_path(options.csv);
  check_output(options.summary, OutputKind::summary);
  check_output(options.junit, OutputKind::junit);
  std::vector<std::pair<std::string, std::string>> texts;
  texts.reserve(options.files.size());
  for (const std::string& file : options.files) texts.emplace_back(file, text_of(file, console));
  const campaign::Report whole = campaign::read_merged_reports(texts);
  const FailureDirectories directories = directories_of(whole, texts);
  if (!options.summary.empty())
    write_output(options.summary, OutputKind::summary, markdown_summary(whole, directories));
  if (!options.junit.empty())
    write_output(options.junit, OutputKind::junit,
                 campaign::junit_of("fuzz", {&whole, 1}, campaign::time_text(std::time(nullptr))));
  if (!options.csv.empty()) write_output(options.csv, OutputKind::csv, csv_of(rows_of(whole)));
  console.out << (options.json ? campaign::text_of(whole) : plain_summary(whole, directories, console.verbosity > 0));
  if (whole.interrupted) return interrupted;
  return exit_status_of(campaign::tallies_of(whole));
}

}  // namespace

Action add_merge(Program& program) {
  const auto options = std::make_shared<MergeOptions>();
  Arguments command = program.command("merge", "merge the reports of a sharded fuzzing campaign",
                                      "  orrery merge out/shard-*/report.json --json > report.json\n"
                                      "  orrery merge out/shard-*/report.json --summary summary.md --junit junit.xml");
  command.list("REPORT", options->files, "the report.json of each shard");
  command.option("--summary FILE", options->summary, "write a summary in Markdown");
  command.option("--junit FILE", options->junit, "write a JUnit XML report");
  command.option("--csv FILE", options->csv, std::string(csv_help));
  command.ignored_flag("--strict");
  command.flag("--json", options->json, "print the merged report as JSON, like fuzz --json");
  return [options](Console& console) { return merge_command(console, *options); };
}

}  // namespace orrery::tools
