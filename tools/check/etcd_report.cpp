// Files are recognized by name. In the diagram, every invocation and response that is shown gets its own column.
#include "tools/check/etcd_report.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::tools {

namespace etcd = history::etcd;

namespace {

constexpr std::string_view operations_file = "operations.json";
constexpr std::string_view watch_file = "watch.json";

/// The client number in a directory name: 12 for `client-12`.
std::optional<std::uint32_t> number_of_client(const std::filesystem::path& folder) {
  constexpr std::string_view prefix = "client-";
  const std::string name = (folder.has_filename() ? folder : folder.parent_path()).filename().string();
  if (!name.starts_with(prefix)) return std::nullopt;
  return sim::number_in<std::uint32_t>(std::string_view(name).substr(prefix.size()));
}

bool is_watch(const std::string& file) { return std::filesystem::path(file).filename() == watch_file; }

/// Notes that the report has clients that were not given, and withdraws a violation that their requests might explain.
void note_missing_clients(JudgedEtcd& judged) {
  const std::vector<std::string>& given = judged.record.files;
  const std::string folder = etcd_report_of(given.front());
  if (folder.empty()) return;
  std::vector<std::string> all = files_of_etcd_report(folder);
  std::erase_if(all, is_watch);
  if (all.size() <= given.size()) return;
  std::optional<etcd::Finding>& finding = judged.judgement.finding;
  const bool is_open = finding && !finding->holds_in_any_company;
  judged.remarks.push_back(fmt::format(
      "only {} of the report's {} clients {}; pass the directory {} to check all of them", given.size(), all.size(),
      is_open ? "were given, and the missing clients may have written the values that the given ones read"
              : "were checked",
      shell_word(folder)));
  if (!is_open) return;
  finding.reset();
  judged.judgement.verdict = history::Verdict::unknown;
}

void note_assumptions(JudgedEtcd& judged, etcd::Options options) {
  const std::optional<etcd::Finding>& finding = judged.judgement.finding;
  if (!finding) return;
  if (!std::exchange(options.initial_unknown, true)) {
    options.is_over = [] { return true; };
    options.steps /= 8;
    if (etcd::judge(judged.record, options).verdict == history::Verdict::yes) {
      judged.decides.emplace_back(
          "the store was assumed to start empty; with --initial-unknown the history is linearizable");
      return;
    }
  }
  if (finding->lacks_writer)
    judged.decides.emplace_back(
        "the report was assumed to contain every write, which is not true if a client is missing or a lease expired");
}

}  // namespace

std::vector<std::string> files_of_etcd_report(const std::filesystem::path& folder) {
  std::set<std::pair<std::uint32_t, std::filesystem::path>> clients;
  if (const auto own = number_of_client(folder)) clients.emplace(*own, folder);
  std::error_code unreadable;
  for (const auto& entry : std::filesystem::directory_iterator(folder, unreadable))
    if (const auto number = number_of_client(entry.path())) clients.emplace(*number, entry.path());
  std::vector<std::string> files;
  for (const auto& [number, client] : clients)
    for (const std::string_view name : {operations_file, watch_file})
      if (std::filesystem::exists(client / name, unreadable)) files.push_back((client / name).string());
  return files;
}

std::string etcd_report_of(const std::filesystem::path& file) {
  const bool is_of_client = file.filename() == operations_file || file.filename() == watch_file;
  if (!is_of_client || !number_of_client(file.parent_path())) return {};
  const std::filesystem::path folder = file.parent_path().parent_path();
  return folder.empty() ? "." : folder.string();
}

JudgedEtcd judge_etcd(const std::vector<std::string>& files,
                      const std::function<std::string(const std::string&)>& text_of, const etcd::Options& options) {
  const auto watches = static_cast<std::size_t>(std::ranges::count_if(files, is_watch));
  if (watches == files.size())
    throw BadInput(fmt::format("{}: watches are not checked; the operations to check are in client-N/{}", files.front(),
                               operations_file));
  EtcdReader reader;
  for (const std::string& each : files) {
    if (is_watch(each)) continue;
    const bool is_of_client = !etcd_report_of(each).empty();
    reader.read(each, text_of(each), is_of_client ? std::filesystem::path(each).parent_path().filename().string() : "");
  }
  JudgedEtcd judged;
  if (watches > 0)
    judged.remarks.push_back(
        fmt::format("ignored: {} of {}; watches are not checked", watch_file, counted(watches, "client")));
  if (!reader.passed_over().empty())
    judged.remarks.push_back(fmt::format("ignored: {}", fmt::join(reader.passed_over(), ", ")));
  judged.record = reader.take();
  if (judged.record.requests.empty()) judged.remarks.emplace_back("the history has no client operations");
  judged.judgement = etcd::judge(judged.record, options);
  if (judged.judgement.verdict == history::Verdict::unknown)
    judged.remarks.emplace_back(
        "gave up: too many unanswered requests could have created the revisions that no response accounts for");
  note_missing_clients(judged);
  note_assumptions(judged, options);
  return judged;
}

std::string file_and_line(const etcd::Record& record, const etcd::Request& request) {
  return fmt::format("{}:{}", record.files[request.file], request.line);
}

std::string reach_of(const etcd::Finding& finding) {
  std::string text =
      "the revision numbers in the responses determine the order of the requests, so no other order is possible";
  if (finding.gaps > 0)
    text = fmt::format(
        "no response shows which request created {} before it; every assignment of unanswered requests to them fails, "
        "and the one shown explains the most requests",
        counted(static_cast<std::uint64_t>(finding.gaps), "revision"));
  return finding.complete
             ? text
             : text + "; a later response may show the problem more clearly, but the search for it took too long";
}

diagrams::HistoryPicture picture_of(const etcd::Record& record, const etcd::Finding& finding) {
  std::map<std::pair<Duration, bool>, double> columns;  // keyed by (time, is a return)
  const auto has_end = [](const etcd::Request& request) { return request.answer.kind != etcd::Answer::Kind::none; };
  const std::vector<etcd::Finding::Shown>& shown = finding.shown;
  for (const etcd::Finding::Shown& each : shown) {
    const etcd::Request& request = record.requests[each.request];
    columns[{request.called, false}] = 0;
    if (has_end(request)) columns[{request.returned, true}] = 0;
  }
  diagrams::HistoryPicture picture;
  picture.title = "Not linearizable";
  for (auto& [event, column] : columns) {
    column = static_cast<double>(picture.ticks.size());
    picture.ticks.push_back(diagrams::time_text(event.first.count()));
  }
  // A client continues while an unanswered request stays open forever, so that request gets its own lane.
  std::map<std::pair<std::uint32_t, std::uint32_t>, std::size_t> lanes;
  for (const etcd::Finding::Shown& each : shown) {
    const etcd::Request& request = record.requests[each.request];
    const auto [lane, is_new] =
        lanes.try_emplace({request.client, has_end(request) ? history::nobody : each.request}, lanes.size());
    if (is_new) picture.lanes.push_back(record.clients[request.client]);
    diagrams::HistoryPicture::Bar& bar = picture.bars.emplace_back();
    bar.lane = lane->second;
    bar.from = columns[{request.called, false}];
    if (has_end(request)) bar.to = columns[{request.returned, true}];
    bar.text = text_of(record, request, {finding.key, true});
    bar.wrong = each.request == finding.offending;
  }
  double last = -1;
  for (const std::size_t i : finding.writers()) {
    last = std::max(picture.bars[i].from + 0.9, last + 0.02);
    picture.bars[i].point = last;
    picture.bars[i].state = fmt::format("revision {}", shown[i].made);
  }
  picture.notes = {finding.why + ".", fmt::format("Shown: {} of {}; {}.", shown.size(),
                                                  counted(record.requests.size(), "request"), reach_of(finding))};
  return picture;
}

}  // namespace orrery::tools
