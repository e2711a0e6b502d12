// orrery check: checks recorded histories for linearizability, transaction isolation or the invariants of a workload,
// and explains and draws violations.
#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <filesystem>
#include <functional>
#include <iterator>
#include <map>
#include <memory>
#include <new>
#include <ostream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/nearest.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/base/output/destination.hpp"
#include "tools/check/anomaly_picture.hpp"
#include "tools/check/commands/history_report.hpp"
#include "tools/check/micro_ops.hpp"
#include "tools/check/picture.hpp"
#include "tools/check/second_opinion.hpp"
#include "tools/check/workload_request.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/render/diagrams/output/render.hpp"
#include "tools/report/verdict/tally_text.hpp"

namespace orrery::tools {
namespace {

using history::Verdict;

enum class NilReads : std::uint8_t { no_value, any };

struct CheckOptions {
  std::vector<std::string> files;
  std::string model;
  std::string isolation;
  WorkloadArguments workload;
  isolation::Assumptions::Keys keys = isolation::Assumptions::Keys::any;
  std::string diagram;
  diagrams::ThemeName theme = diagrams::ThemeName::light;
  std::optional<std::string> explain;  ///< the time limit; empty means the default
  std::string initial_text;            ///< empty if not given
  std::optional<bool> keyed;
  NilReads nil = NilReads::no_value;
  std::vector<std::string> members;  ///< NAME=MEANING
  ReadingOptions::Order order = ReadingOptions::Order::open;
  bool initial_unknown = false;
  bool json = false;
  bool weaker = false;
};

constexpr std::chrono::milliseconds kExplainFor{10'000};
constexpr std::size_t kLargestHistory = 2'000'000'000;

const history::Model* model_of(const std::string& name) {
  if (name.empty()) return nullptr;
  if (const history::Model* model = history::model_named(name)) return model;
  std::vector<std::string> names;
  std::string all;
  for (const history::Model* each : history::models()) {
    names.emplace_back(each->name());
    all += (all.empty() ? "" : ", ") + names.back();
  }
  throw BadInput(
      fmt::format("--model: unknown model \"{}\"{}; expected one of {}", name, did_you_mean(name, names), all));
}

std::optional<isolation::Model> isolation_of(const CheckOptions& options) {
  if (options.isolation.empty()) return std::nullopt;
  if (!options.model.empty())
    throw BadInput("--isolation checks transactions and --model checks single objects; use only one of them");
  if (const auto model = isolation::model_named(options.isolation)) return model;
  std::vector<std::string> names;
  names.reserve(isolation::models.size());
  for (const isolation::NamedModel& each : isolation::models) names.emplace_back(each.name);
  throw BadInput(fmt::format("--isolation: unknown model \"{}\"{}; expected one of {}", options.isolation,
                             did_you_mean(options.isolation, names), fmt::join(names, ", ")));
}

std::string text_of_file(Console& console, const std::string& file) {
  return plain_input(console.in, file, kLargestHistory);
}

std::optional<std::chrono::milliseconds> duration_of(const std::string& text) {
  try {
    return positive_time("--explain", text);
  } catch (const BadInput&) {
    return std::nullopt;
  }
}

std::map<std::string, Member> meanings_of(const std::vector<std::string>& members) {
  std::map<std::string, Member> all;
  for (const std::string& each : members) {
    const std::size_t at = each.rfind('=');
    if (at == std::string::npos || at == 0)
      throw BadInput(fmt::format("--member: expected NAME=MEANING, such as answer=result, got \"{}\"", each));
    const std::string meaning = each.substr(at + 1);
    const std::optional<Member> member = meaning_named(meaning);
    if (!member)
      throw BadInput(fmt::format("--member: unknown meaning \"{}\"{}; expected one of {}", meaning,
                                 did_you_mean(meaning, meanings()), fmt::join(meanings(), ", ")));
    all[each.substr(0, at)] = *member;
  }
  return all;
}

/// Bytes of memory needed to read and check one byte of a history, as measured on JSON histories.
constexpr double kMemoryOfByte = 4.3;

std::string out_of_memory(const std::string& file, std::size_t bytes) {
  constexpr double megabyte = 1e6;
  const double size = static_cast<double>(bytes) / megabyte;
  return fmt::format("not enough memory for {} ({:.0f} MB; about {:.0f} MB are needed)", file, size,
                     std::round(size * kMemoryOfByte / 10) * 10);
}

std::size_t size_of(const std::string& file) {
  std::error_code none;
  const std::uintmax_t size = std::filesystem::file_size(file, none);
  return none ? 0 : static_cast<std::size_t>(size);
}

/// The histories under a directory such as Jepsen's store, sorted by name, one per test: history.edn, or else another
/// Jepsen text format. Skips symlinks such as `latest`, and the per-key copies of Jepsen's independent tests. An etcd
/// report counts as one history, named after its directory.
std::vector<std::string> histories_below(const std::filesystem::path& folder) {
  constexpr std::array names{"history.edn", "history.json", "history.jsonl", "history.txt",
                             "jepsen.log"};  // in order of preference
  for (const char* name : names)
    if (std::filesystem::is_regular_file(folder / name)) return {(folder / name).string()};
  if (!files_of_etcd_report(folder).empty()) return {folder.string()};
  std::vector<std::filesystem::path> folders;
  for (const auto& entry : std::filesystem::directory_iterator(folder))
    if (entry.is_directory() && !entry.is_symlink()) folders.push_back(entry.path());
  std::ranges::sort(folders);
  std::vector<std::string> found;
  for (const std::filesystem::path& each : folders) {
    const std::vector<std::string> below = histories_below(each);
    found.insert(found.end(), below.begin(), below.end());
  }
  return found;
}

/// The options, validated and normalized.
struct CheckRequest {
  std::vector<std::string> files;
  ReadingOptions reading;
  std::optional<isolation::Model> isolation;
  std::chrono::milliseconds explain_for = kExplainFor;
  bool explains = false;
  WorkloadRequest workload = {};
  std::map<std::string, std::vector<std::string>> etcd_files = {};  ///< the client files of each etcd report
};

/// Merges the clients of an etcd report into one history, whether they were named by directory or by file.
void gather_etcd_reports(CheckRequest& asked) {
  std::vector<std::string> histories;
  for (const std::string& each : asked.files) {
    const std::vector<std::string> files =
        std::filesystem::is_directory(each) ? files_of_etcd_report(each) : std::vector{each};
    const std::string report = etcd_report_of(files.front());
    if (report.empty() || !asked.etcd_files.contains(report)) histories.push_back(report.empty() ? each : report);
    if (report.empty()) continue;
    std::vector<std::string>& all = asked.etcd_files[report];
    for (const std::string& file : files)
      if (std::ranges::find(all, file) == all.end()) all.push_back(file);
  }
  asked.files = std::move(histories);
}

/// The first given option that does not apply to an etcd report, or empty.
std::string_view option_not_for_etcd(const CheckOptions& options) {
  if (!options.model.empty()) return "--model";
  if (!options.isolation.empty()) return "--isolation";
  if (!options.initial_text.empty()) return "--initial";
  if (options.keyed) return "--keyed";
  if (!options.workload.first_given().empty()) return options.workload.first_given();
  if (options.nil == NilReads::any) return "--nil any";
  if (!options.members.empty()) return "--member";
  if (options.order == ReadingOptions::Order::lines) return "--order lines";
  return options.weaker ? "--weaker" : "";
}

/// Likewise for the checkers of workloads.
std::string_view option_not_for_workloads(const CheckOptions& options) {
  if (!options.model.empty()) return "--model";
  if (!options.initial_text.empty()) return "--initial";
  if (options.initial_unknown) return "--initial-unknown";
  if (options.keys != isolation::Assumptions::Keys::any) return "--keys";
  if (options.nil == NilReads::any) return "--nil any";
  if (!options.diagram.empty()) return "--diagram";
  return options.weaker ? "--weaker" : "";
}

CheckRequest check_request_from(const CheckOptions& options) {
  CheckRequest asked;
  std::vector<std::string> named = options.files;
  if (options.explain && !options.explain->empty()) {
    // `--explain` used to take no value, so `--explain FILE` still means that FILE is to be explained.
    const std::string& value = *options.explain;
    if (const auto duration = duration_of(value))
      asked.explain_for = *duration;
    else if (named.empty() || value == "-" || std::filesystem::exists(value))
      named.insert(named.begin(), value);
    else
      asked.explain_for = positive_time("--explain", value);
  }
  for (const std::string& each : named) {
    if (each == "-" || !std::filesystem::is_directory(each)) {
      asked.files.push_back(each);
      continue;
    }
    const std::vector<std::string> below = histories_below(each);
    if (below.empty())
      throw BadInput(each +
                     ": this directory contains no history.edn, history.txt, jepsen.log or client-N/operations.json");
    asked.files.insert(asked.files.end(), below.begin(), below.end());
  }
  if (asked.files.empty())
    throw BadInput("no history file was given; name one, for example: " + program_name() + " check history.edn");
  gather_etcd_reports(asked);
  if (options.initial_unknown && !options.initial_text.empty())
    throw BadInput("--initial and --initial-unknown cannot be used together");
  if (options.initial_unknown && options.weaker)
    throw BadInput("--weaker needs a known initial value, so it cannot be used with --initial-unknown");
  asked.reading = {model_of(options.model),
                   options.keyed,
                   options.initial_text.empty() ? std::nullopt : std::optional(options.initial_text),
                   meanings_of(options.members),
                   options.order,
                   options.initial_unknown};
  asked.isolation = isolation_of(options);
  asked.workload = workload_request_from(options.workload, asked.isolation);
  asked.explains = options.explain || !options.diagram.empty() || asked.files.size() == 1;
  return asked;
}

/// Checks a history. Prints the verdict as soon as it is known, then the details.
class Checking {
 public:
  Checking(Console& console, const CheckOptions& options, const CheckRequest& asked)
      : console_(console), options_(options), asked_(asked) {}

  /// A file that has both workloads and other operations gets a result for each.
  std::vector<CheckedHistory> run(const std::string& file) {
    std::size_t size = size_of(file);
    try {
      if (const auto report = asked_.etcd_files.find(file); report != asked_.etcd_files.end())
        return only(
            judged_etcd(file, report->second, [&](const std::string& each) { return text_of_file(console_, each); }));
      return judged(file, size);
    } catch (const std::bad_alloc&) {
      throw BadInput(out_of_memory(file == "-" ? "standard input" : file, size));
    }
  }

 private:
  using Start = std::chrono::steady_clock::time_point;

  static std::vector<CheckedHistory> only(CheckedHistory checked) {
    std::vector<CheckedHistory> all;
    all.push_back(std::move(checked));
    return all;
  }

  /// Sets `size` to the size of the text once it is known.
  std::vector<CheckedHistory> judged(const std::string& file, std::size_t& size) {
    const Start begin = std::chrono::steady_clock::now();
    const std::string name = file == "-" ? "standard input" : file;
    std::string text = text_of_file(console_, file);
    size = text.size();
    if (is_etcd_record(text)) return only(judged_etcd(name, {name}, [&](const auto&) { return std::move(text); }));
    std::optional<WorkloadFile> read = read_workloads(name, text, asked_.reading, asked_.workload);
    const bool infers = asked_.reading.model == nullptr && asked_.workload.workload == nullptr;
    const std::string warning = infers ? ignored_workload_warning(name, text) : "";
    console_.err << warning;
    std::vector<CheckedHistory> all =
        only(read ? judged_workloads(name, *read, begin) : judged_objects(name, std::move(text), begin));
    if (!warning.empty())
      all.front().read.coverage.unchecked.emplace_back(R"("workload" was ignored; correct it, or pass --model)");
    if (read && !read->rest.empty()) {
      all.push_back(judged_objects(name, std::move(read->rest), std::chrono::steady_clock::now()));
      all.back().split_object = read->split_object;
      all.back().read.coverage.evidence.faults_fired = 0;  // the first result has counted them
    }
    return all;
  }

  CheckedHistory judged_workloads(const std::string& name, const WorkloadFile& read, Start begin) {
    if (const std::string_view option = option_not_for_workloads(options_); !option.empty())
      throw BadInput(
          fmt::format("{}: {} does not apply to the workload {}", name, option, read.operations.begin()->first));
    CheckedHistory checked;
    checked.file = name;
    const CheckedWorkloads& own = checked.workloads.emplace(check_workloads(name, read));
    checked.verdict = own.verdict();
    checked.read.coverage = read.coverage;
    checked.split_object = read.split_object;
    checked.wall_ns =
        static_cast<std::uint64_t>((std::chrono::steady_clock::now() - begin) / std::chrono::nanoseconds(1));
    say(console_.painted(checked.verdict == Verdict::yes ? Paint::good : Paint::bad, own.line()) + '\n' +
        own.details());
    return checked;
  }

  CheckedHistory judged_objects(const std::string& name, std::string text, Start begin) {
    CheckedHistory checked;
    checked.file = name;
    if (asked_.isolation || (asked_.reading.model == nullptr && has_transactions(text)))
      return judged_transactions(checked.file, std::move(text), begin);
    checked.read = read_history(checked.file, text, asked_.reading);
    if (option_not_for_workloads(options_).empty() && has_only_balances(checked.read))
      return judged_workloads(
          name, read_workloads(name, text, asked_.reading, {&checkers::workload_named("bank")}).value(), begin);
    if (checked.read.others.empty()) std::string().swap(text);
    if (checked.read.model == nullptr)
      throw BadInput(
          fmt::format("{}: cannot infer the model from the operations; specify it with --model", checked.file));
    if (options_.nil == NilReads::any) forget_nil_reads(checked.read.history);
    try {
      const history::Checked judged = check_as_read(checked.read);
      checked.verdict = judged.verdict;
      checked.configurations = judged.configurations;
      const std::string question = open_question(text, checked.read, checked.verdict, options_.nil == NilReads::any);
      if (!question.empty()) throw BadInput(fmt::format("{}: {}", checked.file, question));
      for (const std::uint32_t each : judged.undecided)
        checked.undecided.push_back(checked.read.history.keys[judged.parts[each].key]);
      const auto took = std::chrono::steady_clock::now() - begin;
      checked.wall_ns = static_cast<std::uint64_t>(std::chrono::duration_cast<std::chrono::nanoseconds>(took).count());
      const Paint paint = checked.verdict == Verdict::yes ? Paint::good : Paint::bad;
      say(console_.painted(paint, line_of(checked)) + '\n' + remarks_of(checked));
      if (checked.verdict == Verdict::no) explain(checked, judged.parts[judged.wrong.front()]);
    } catch (const history::HistoryError& error) {
      throw BadInput(error.line() == 0 ? fmt::format("{}: {}", checked.file, error.what())
                                       : fmt::format("{}:{}:1: {}", checked.file, error.line(), error.what()));
    }
    if (const std::string_view model = checked.read.model->name();
        checked.verdict != Verdict::yes && (model == "set" || model == "counter" || model == "queue"))
      say(fmt::format(
          "  --workload {0} checks only what Jepsen requires of a {0}, which is less than linearizability\n", model));
    if (options_.weaker) judge_weaker(checked);
    return checked;
  }

  CheckedHistory judged_transactions(const std::string& file, std::string text,
                                     std::chrono::steady_clock::time_point begin) {
    ReadTransactions read = read_transactions(file, text, asked_.reading);
    std::string().swap(text);
    CheckedHistory checked;
    checked.file = file;
    const CheckedTransactions& judged = checked.transactions.emplace(
        check_transactions(file, std::move(read), asked_.isolation.value_or(isolation::strict_serializable),
                           {options_.keys, options_.initial_unknown}));
    const bool holds = judged.verdict() == isolation::Verdict::yes;
    if (!holds) checked.verdict = judged.verdict() == isolation::Verdict::no ? Verdict::no : Verdict::unknown;
    checked.wall_ns =
        static_cast<std::uint64_t>((std::chrono::steady_clock::now() - begin) / std::chrono::nanoseconds(1));
    say(console_.painted(holds ? Paint::good : Paint::bad, visible(line_of(judged))) + '\n' +
        details_of(judged, asked_.explains));
    if (options_.weaker) say("  --weaker does not apply to transactions; choose a weaker level with --isolation\n");
    return checked;
  }

  CheckedHistory judged_etcd(const std::string& name, const std::vector<std::string>& files,
                             const std::function<std::string(const std::string&)>& text_of) {
    if (const std::string_view option = option_not_for_etcd(options_); !option.empty())
      throw BadInput(fmt::format("{}: {} does not apply to an etcd report, which has its own model{}", name, option,
                                 option == "--initial" ? "; --initial-unknown allows any initial state" : ""));
    const auto begin = std::chrono::steady_clock::now();
    history::etcd::Options judging{options_.initial_unknown};
    judging.is_over = [until = begin + asked_.explain_for] { return std::chrono::steady_clock::now() >= until; };
    CheckedHistory checked;
    checked.file = name;
    JudgedEtcd& own = checked.etcd.emplace(judge_etcd(files, text_of, judging));
    checked.verdict = own.judgement.verdict;
    checked.read.initial_unknown = options_.initial_unknown;
    checked.read.remarks = std::move(own.remarks);
    for (const history::etcd::Request& each : own.record.requests)
      if (each.answer.kind == history::etcd::Answer::Kind::whole) ++checked.read.coverage.evidence.operations_succeeded;
    checked.decides = std::move(own.decides);
    const auto took = std::chrono::steady_clock::now() - begin;
    checked.wall_ns = static_cast<std::uint64_t>(std::chrono::duration_cast<std::chrono::nanoseconds>(took).count());
    const Paint paint = checked.verdict == Verdict::yes ? Paint::good : Paint::bad;
    say(console_.painted(paint, line_of(checked)) + '\n' + remarks_of(checked) + explanation_of(checked));
    return checked;
  }

  void say(const std::string& text) {
    if (!options_.json) console_.out << text << std::flush;
  }

  void explain(CheckedHistory& checked, const history::Part& wrong) {
    checked.decides = what_decides(checked.read, wrong);
    if (asked_.explains) {
      const auto until = std::chrono::steady_clock::now() + asked_.explain_for;
      checked.explanation = history::explain(checked.read.history, *checked.read.model, wrong,
                                             [until] { return std::chrono::steady_clock::now() >= until; });
    }
    say(explanation_of(checked));
  }

  void judge_weaker(CheckedHistory& checked) {
    history::History& history = checked.read.history;
    const history::Model& own = *checked.read.model;
    history::WeakerVerdict sequential;  // linearizability implies sequential consistency
    if (checked.verdict != Verdict::yes) sequential = history::check_sequential(history, own);
    checked.weaker.emplace_back("sequential consistency", std::move(sequential));
    checked.weaker.emplace_back("monotonic reads", history::check_monotonic_reads(history, own));
    checked.weaker.emplace_back("read your writes", history::check_read_your_writes(history, own));
    say(weaker_of(checked));
  }

  Console& console_;
  const CheckOptions& options_;
  const CheckRequest& asked_;
};

void draw(Console& console, const CheckOptions& options, const CheckedTransactions& judged) {
  const isolation::Anomaly* const anomaly = judged.checked.against(judged.asked);
  if (anomaly == nullptr) {
    console.err << fmt::format("{} has no anomaly that {} forbids, so there is nothing to draw\n", judged.file,
                               name_of(judged.asked));
    return;
  }
  diagrams::render(anomaly_picture(judged.read, *anomaly, line_of(judged), options.theme), options.diagram);
  if (console.verbosity >= 0) console.err << "wrote " << options.diagram << '\n';
}

void draw(Console& console, const CheckOptions& options, const CheckedHistory& checked) {
  if (checked.transactions) return draw(console, options, *checked.transactions);
  std::optional<diagrams::HistoryPicture> picture;
  if (checked.explanation) picture = picture_of(checked.file, checked.read.history, *checked.explanation);
  if (checked.etcd && checked.etcd->judgement.finding)
    picture = picture_of(checked.etcd->record, *checked.etcd->judgement.finding);
  if (!picture) {
    console.err << fmt::format("{} is {}: there is nothing to draw\n", checked.file, verdict_word(checked.verdict));
    return;
  }
  picture->caption = line_of(checked);
  diagrams::render(diagrams::history_window(*picture, options.theme), options.diagram);
  if (console.verbosity >= 0) console.err << "wrote " << options.diagram << '\n';
}

void check_picture(const CheckOptions& options, std::size_t files) {
  if (options.diagram.empty()) return;
  if (files != 1) throw BadInput(fmt::format("--diagram draws one history, but {} were given", files));
  diagrams::check_ending(options.diagram);
  check_output(options.diagram, OutputKind::diagram);
}

std::string reason_for_check_verdict(const Tally& all) {
  if (all.verdict() == TestVerdict::undecided) return doubt_texts(all).at(0).obligation.doubt.reason;
  if (all.verdict() == TestVerdict::violated) {
    const std::vector<ListedObligation> failed = all.listed(ObligationState::failed);
    return failed.size() == 1 ? "a history violates its model"
                              : fmt::format("{} histories violate their model", failed.size());
  }
  if (all.evidence.faults_fired > 0) return evidence_text(all.evidence);
  return counted(all.evidence.operations_succeeded, "operation") + " succeeded";
}

int check_command(Console& console, const CheckOptions& options) {
  const CheckRequest asked = check_request_from(options);
  check_picture(options, asked.files.size());
  std::vector<CheckedHistory> histories;
  std::vector<UnreadableHistory> unreadable;
  std::array<std::uint64_t, 3> counts{};
  for (const std::string& file : asked.files) {
    try {
      const std::size_t first = histories.size();
      for (CheckedHistory& checked : Checking(console, options, asked).run(file)) {
        ++counts[static_cast<std::size_t>(checked.verdict)];
        checked.tally = tally_of_history(checked);
        histories.push_back(std::move(checked));
      }
      const Tally of_file = joined_tally(std::span(histories).subspan(first), {});
      if (options.json || of_file.verdict() == TestVerdict::violated) continue;
      for (const DoubtText& each : doubt_texts(of_file)) {
        console.out << "  " << visible(each.headline) << '\n';
        for (const std::string& line : each.details()) console.out << "    " << visible(line) << '\n';
      }
    } catch (const BadInput& error) {
      if (asked.files.size() == 1) throw;
      console.err << program_name() << ": " << visible(error.what()) << '\n';
      unreadable.push_back({file, error.what()});
    }
  }
  if (!options.diagram.empty()) draw(console, options, histories.front());
  if (options.json) {
    console.out << check_report(histories, unreadable).dump(2, ' ', false, Json::error_handler_t::replace) << '\n';
  } else if (asked.files.size() > 1) {
    const auto also = [](std::uint64_t count, std::string_view what) {
      return count > 0 ? fmt::format(", {} {}", count, what) : std::string();
    };
    const bool of_objects =
        std::ranges::none_of(histories, [](const auto& each) { return each.transactions || each.workloads; });
    console.out << fmt::format("{} histories: {} {}, {} not{}{}\n", histories.size() + unreadable.size(), counts[0],
                               of_objects ? "linearizable" : "valid", counts[1], also(counts[2], "unknown"),
                               also(unreadable.size(), "unreadable"));
  }
  if (!unreadable.empty()) return bad_input;
  const Tally all = joined_tally(histories, unreadable);
  if (!options.json)
    console.out << fmt::format("{}: {}\n", opening_word(all.verdict()), visible(reason_for_check_verdict(all)));
  return exit_status_of(all);
}

}  // namespace

Action add_check(Program& program) {
  const auto options = std::make_shared<CheckOptions>();
  Arguments command = program.command("check", "check recorded histories for linearizability or transaction isolation",
                                      "  orrery check tests/data/histories/etcd_010.log --diagram w.svg\n"
                                      "  orrery check --model cas-register --json etcd_*.log\n"
                                      "  orrery check history.edn --isolation snapshot --diagram cycle.svg");
  command.list("HISTORY", options->files,
               "a history in JSON, EDN or Jepsen's text format, a directory such as Jepsen's store, an etcd robustness "
               "report, or - for standard input");
  std::string about = "the data type of the objects (default: inferred from the operations): ";
  for (const history::Model* each : history::models()) about += fmt::format("{}, ", each->name());
  about.resize(about.size() - 2);
  command.option("--model MODEL", options->model, about);
  command.option("--isolation MODEL", options->isolation,
                 "the isolation level to check: read-uncommitted, read-committed, snapshot, repeatable-read, "
                 "serializable, strong-session-... or strong-... (default: strict-serializable)");
  command.option("--workload NAME", options->workload.name,
                 "use the checker of a Jepsen workload: bank, counter, lock, log (kafka), queue (total-queue), set "
                 "(set-full) or unique-ids (default: inferred from operations that no model has)");
  command.option("--allow ANOMALIES", options->workload.allow,
                 "the anomalies that a workload may have, such as bank.negative,set.stale, or none (default: what the "
                 "file says, or set.stale,queue.duplicated)");
  command.option("--total AMOUNT", options->workload.total,
                 "the sum of a bank's balances (default: as in the first read)");
  using Keys = isolation::Assumptions::Keys;
  command.choice<Keys>(
      "--keys", options->keys, {{"sequential", Keys::sequential}, {"linearizable", Keys::linearizable}},
      "for transactions on registers: assume that the operations on each single key have this consistency model");
  command.option("--initial VALUE", options->initial_text, "the initial value of every object, in EDN (default: nil)");
  command.flag("--initial-unknown", options->initial_unknown,
               "allow any initial state, for a history that was recorded on a cluster that already held data");
  command.choice<NilReads>("--nil", options->nil, {{"value", NilReads::no_value}, {"any", NilReads::any}},
                           "how to interpret a completed read of nil: `value` means that there was no value; `any` "
                           "matches any value, as in Knossos (default: value)");
  command.choice<std::optional<bool>>(
      "--keyed", options->keyed, {{"yes", true}, {"no", false}},
      "whether values are [KEY VALUE] pairs (default: inferred from the whole history)");
  command.repeatable("--member NAME=MEANING", options->members,
                     "say what a member of the file's entries holds: process, type, op, key, value, result, status, "
                     "start, end or time; `nothing` ignores the member");
  using Order = ReadingOptions::Order;
  command.choice<Order>(
      "--order", options->order, {{"lines", Order::lines}, {"times", Order::times}},
      "whether to trust the order of the lines or their timestamps when the two contradict each other");
  command.option_or_flag("--explain DURATION", options->explain,
                         "explain a violation, taking at most this long (default: 10s); a single history is explained "
                         "even without this option");
  command.flag("--weaker", options->weaker, "also check sequential consistency, monotonic reads and read your writes");
  command.option("--diagram FILE", options->diagram,
                 "draw the operations that prove the violation: .svg, .png, .pdf or .dot");
  using diagrams::ThemeName;
  command.choice<ThemeName>("--theme", options->theme,
                            {{"light", ThemeName::light}, {"dark", ThemeName::dark}, {"print", ThemeName::print}},
                            "the diagram's color theme (default: light)");
  command.ignored_flag("--strict");
  command.flag("--json", options->json, "print the report as JSON");
  return [options](Console& console) { return check_command(console, *options); };
}

}  // namespace orrery::tools
