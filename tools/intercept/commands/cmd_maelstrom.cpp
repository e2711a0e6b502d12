// orrery maelstrom test: accepts Maelstrom's command line and runs the test in virtual time. A failing run is minimized
// and drawn by the ordinary shrink and run commands.
#include <filesystem>
#include <memory>
#include <optional>
#include <ostream>
#include <string>
#include <system_error>
#include <vector>

#include <fmt/format.h>

#include "sim/scenario/load.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/output/directories.hpp"
#include "tools/base/output/output_directory.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/cli/commands/cli.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/engine/executor/run_here.hpp"
#include "tools/intercept/maelstrom/flags.hpp"
#include "tools/intercept/maelstrom/summary.hpp"

namespace orrery::tools {
namespace {

struct MaelstromOptions {
  std::vector<std::string> words;  // `test`, and the arguments of the binary
  maelstrom::Flags flags;
  std::vector<std::string> single_nodes;
  std::optional<std::uint64_t> seed;
  std::optional<std::uint64_t> test_count;
  bool log_stderr = false;
  bool log_net_send = false;
  bool log_net_recv = false;
  std::string out = "store/orrery";
  std::string shrink_time = "30s";
  bool no_shrink = false;
  bool json = false;
};

#ifdef ORRERY_PROGRAMS

maelstrom::Listeners listeners_of(Console& console, const MaelstromOptions& options) {
  const auto to_console = [&console](bool is_wanted, const char* mark) -> maelstrom::Listeners::Line {
    if (!is_wanted) return {};
    return [&console, mark](std::string_view line) { console.err << mark << visible(line) << '\n'; };
  };
  return {to_console(options.log_stderr, ""), to_console(options.log_net_send, ":send "),
          to_console(options.log_net_recv, ":recv ")};
}

/// Maelstrom's tutorial reads its results from `store/latest`.
void link_as_latest(const std::filesystem::path& out) {
  const std::filesystem::path results = (out / "").lexically_normal().parent_path();
  const std::filesystem::path link = results.parent_path() / "latest";
  if (results.parent_path().filename() != "store" || results == link) return;
  link_output_directory(link, results.filename());
}

std::string log_name_of(const std::string& node) { return fmt::format("node-logs/{}.log", node); }

/// Earlier versions kept no record of their files, but their results identify the directory.
void adopt_unrecorded_test(OutputDirectory& directory, const std::filesystem::path& out, const sim::Plan& plan) {
  const std::filesystem::path results = out / "results.edn";
  if (directory.lists(results) || !is_of_kind(results, OutputKind::maelstrom_results)) return;
  for (const char* name : {"results.edn", "scenario.json", "small.json"}) directory.adopt(out / name);
  for (const auto& node : plan.nodes) directory.adopt(out / log_name_of(node.name));
}

void check_results_directory(const std::filesystem::path& out, const sim::Plan& plan) {
  std::vector<NamedOutput> files = files_of_saved_failure("small.json");
  files.insert(files.end(), {{"scenario.json", OutputKind::unmarked}, {"results.edn", OutputKind::maelstrom_results}});
  for (const auto& node : plan.nodes) files.push_back({log_name_of(node.name), OutputKind::unmarked});
  check_output_directory(out, files);
  check_output_directory(out / "node-logs");
}

/// First clears away the files of an earlier test, so that they are not mistaken for this test's.
void keep_results(OutputDirectory& directory, const std::filesystem::path& out, const std::string& scenario,
                  const maelstrom::Summary& summary) {
  directory.preserve(out / "small.json");
  directory.clear();
  create_output_directory(out / "node-logs");
  write_output(out / "scenario.json", OutputKind::unmarked, scenario);
  write_output(out / "results.edn", OutputKind::maelstrom_results, summary.edn);
  for (const auto& [node, log] : summary.logs) write_output(out / log_name_of(node), OutputKind::unmarked, log);
  link_as_latest(out);
}

void write_verdict(Console& console, const maelstrom::Summary& summary) {
  using maelstrom::Validity;
  if (console.verbosity >= 0) console.out << summary.edn << '\n';
  for (const std::string& warning : summary.warnings) console.out << "warning: " << visible(warning) << '\n';
  for (const std::string& finding_text : summary.findings) console.out << visible(finding_text) << '\n';
  const std::string verdict =
      summary.validity == Validity::valid     ? console.painted(Paint::good, "Everything looks good!")
      : summary.validity == Validity::invalid ? console.painted(Paint::bad, "Analysis invalid!")
                                              : console.painted(Paint::strong, "Analysis undecided.");
  console.out << fmt::format("{} (seed {})\n", verdict, summary.result.seed) << std::flush;
}

void minimize_and_draw(Console& console, const MaelstromOptions& options) {
  const std::filesystem::path out(options.out);
  const std::string small = (out / "small.json").string();
  console.out << fmt::format("\nminimizing the run for at most {}; --no-shrink skips this\n", options.shrink_time)
              << std::flush;
  if (run_program({"shrink", (out / "scenario.json").string(), "--time", options.shrink_time, "-o", small}, console) !=
      as_expected)
    return;
  console.out << '\n';
  static_cast<void>(run_program({"run", small, "--diagram", (out / "small.svg").string()}, console));
  console.out << fmt::format("to find the event that caused it: {} why {}\n", program_name(), shell_word(small));
}

int maelstrom_command(Console& console, MaelstromOptions options) {
  if (options.words.empty() || options.words.front() != "test")
    throw BadInput(fmt::format(
        "maelstrom: expected the word test, found {}; for example\n  {} maelstrom test -w echo --bin ./node",
        options.words.empty() ? "none" : options.words.front(), program_name()));
  options.flags.arguments.assign(options.words.begin() + 1, options.words.end());
  options.flags.nodes.insert(options.flags.nodes.end(), options.single_nodes.begin(), options.single_nodes.end());
  static_cast<void>(positive_time("--shrink-time", options.shrink_time));
  if (options.test_count == 0U) throw BadInput("--test-count: expected a number above 0");
  const std::string file = (std::filesystem::path(options.out) / "scenario.json").string();
  OutputDirectory directory(options.out);
  maelstrom::Summary summary;
  for (std::uint64_t test = 0; test < options.test_count.value_or(1) && summary.validity == maelstrom::Validity::valid;
       ++test) {
    const std::uint64_t seed = options.seed.value_or(1) + test;
    const std::string text = maelstrom::scenario_of(options.flags, seed);
    const sim::Plan plan = scenario::load(file, text, console.systems).front();
    adopt_unrecorded_test(directory, options.out, plan);
    check_results_directory(options.out, plan);
    create_output_directory(options.out);
    const InterruptWatch watch;
    RunSpec spec = spec_of(plan, seed);
    spec.limits.interrupted = InterruptWatch::interrupted;
    summary = maelstrom::run_test(plan, listeners_of(console, options),
                                  [&](sim::Observer& observer) { return run_here(plan, spec, &observer).result; });
    if (summary.result.interrupted) return interrupted;
    keep_results(directory, options.out, text, summary);
  }
  if (options.json)
    console.out << summary.json;
  else
    write_verdict(console, summary);
  const bool has_failed = summary.result.violation && summary.validity == maelstrom::Validity::invalid;
  if (has_failed && !options.no_shrink && !options.json) minimize_and_draw(console, options);
  return summary.validity == maelstrom::Validity::valid     ? as_expected
         : summary.validity == maelstrom::Validity::invalid ? finding
                                                            : undecided;
}

#else

int maelstrom_command(Console&, const MaelstromOptions&) {
  throw BadInput("maelstrom: unmodified binaries need Linux on x86-64; on other systems use WSL or a container");
}

#endif

}  // namespace

Action add_maelstrom(Program& program) {
  const auto options = std::make_shared<MaelstromOptions>();
  maelstrom::Flags& flags = options->flags;
  Arguments command = program.command(
      "maelstrom", "run a Maelstrom test in virtual time, with Maelstrom's protocol and flags",
      "  orrery maelstrom test -w echo --bin ./node --node-count 1 --time-limit 10\n"
      "  orrery maelstrom test -w broadcast --bin ./node --node-count 5 --time-limit 20 --rate 10 --nemesis partition");
  command.list("test", options->words, "the word `test`, followed by arguments for the binary");
  command.required("--bin FILE", flags.bin, "the binary to run as each node");
  command.option("-w,--workload NAME", flags.workload,
                 "the workload: echo, unique-ids, broadcast, g-set, g-counter, pn-counter, lin-kv, kafka, "
                 "txn-list-append or txn-rw-register (default: lin-kv)");
  command.option("--node-count N", flags.node_count, "the number of nodes, named n0, n1 ...");
  command.comma_list("--nodes NAMES", flags.nodes, "the node names, instead of --node-count (default: n1 to n5)");
  command.repeatable("-n,--node NAME", options->single_nodes, "the name of a node, in addition to --nodes; repeatable");
  command.option(
      "--concurrency N", flags.concurrency,
      "the number of clients; a suffix n multiplies it by the number of nodes, so 2n means two per node (default: 1n)");
  command.option("--time-limit SECONDS", flags.time_limit, "how long clients send requests (default: 60)");
  command.option("--rate N", flags.rate, "requests per second, over all clients (default: 5)");
  command.option("--latency MILLIS", flags.latency, "the mean latency between nodes (default: 0)");
  command.option("--latency-dist TYPE", flags.latency_dist,
                 "the distribution of the latency: constant, uniform or exponential (default: constant)");
  command.comma_list("--nemesis FAULTS", flags.nemesis,
                     "the faults to inject; only `partition` is supported, so for other faults edit the scenario that "
                     "this command writes");
  command.option("--nemesis-interval SECONDS", flags.nemesis_interval,
                 "the mean duration of a fault, and the mean time between faults (default: 10)");
  command.option("--topology NAME", flags.topology,
                 "for the broadcast workload: the topology, one of grid, line, total, tree, tree2, tree3 and tree4 "
                 "(default: grid)");
  command.option("--availability FRACTION", flags.availability,
                 "the fraction of requests that must succeed: a number from 0 to 1, or `total` for all");
  command.option(
      "--consistency-models MODELS", flags.consistency_models,
      "for transactions: the consistency models to check, separated by commas (default: strict-serializable)");
  command.option("--key-count N", flags.key_count, "how many keys are in use at a time (default: 4, or 1 for lin-kv)");
  command.option("--max-txn-length N", flags.max_txn_length,
                 "the maximum number of reads and writes in a transaction (default: 4)");
  command.option("--max-writes-per-key N", flags.max_writes_per_key,
                 "switch to a new key after about this many writes (default: 16)");
  command.option("--test-count N", options->test_count,
                 "run this many tests with consecutive seeds, stopping at the first that is not valid (default: 1)");
  command.flag("--log-stderr", options->log_stderr, "show what nodes write to standard error");
  command.flag("--log-net-send", options->log_net_send, "show messages as they are sent");
  command.flag("--log-net-recv", options->log_net_recv, "show messages as they arrive");
  command.option("--seed N", options->seed, "the random seed; the same seed gives the same test (default: 1)");
  command.option("--out DIR", options->out,
                 "where to write the scenario, the results and the node logs (default: store/orrery)");
  command.option("--shrink-time TIME", options->shrink_time,
                 "the time limit for minimizing a failing run (default: 30s)");
  command.flag("--no-shrink", options->no_shrink, "do not minimize a failing run");
  command.flag("--json", options->json, "print the results as JSON; implies --no-shrink");
  return [options](Console& console) { return maelstrom_command(console, *options); };
}

}  // namespace orrery::tools
