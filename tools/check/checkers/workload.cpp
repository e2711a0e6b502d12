// A report has one entry for each kind of anomaly, because one lost disk can mean thousands of findings.
#include "tools/check/checkers/workload.hpp"

#include <algorithm>
#include <array>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"

namespace orrery::checkers {
namespace {

constexpr std::array workload_table = std::to_array<Workload>({
    {"bank", check_bank, true, "read", "wrong-total wrong-accounts negative"},
    {"counter", check_counter, true, "read", "too-low too-high"},
    {"list-append", check_transactions, false, "txn", ""},
    {"lock", check_lock, true, "acquire", "two-holders expired stale-token"},
    {"log", check_log, false, "poll",
     "lost inconsistent-offsets unexpected aborted duplicated reordered nonmonotonic-send nonmonotonic-poll "
     "int-nonmonotonic-poll poll-skip int-poll-skip precommitted-read unseen"},
    {"queue", check_queue, true, "dequeue drain", "lost unexpected aborted duplicated"},
    {"register", check_register, true, "read cas", ""},
    {"set", check_set, true, "read", "lost unexpected aborted duplicated stale"},
    {"txn", check_transactions, false, "txn", ""},
    {"unique-ids", check_unique_ids, true, "generate", ""},
});

template <class Table>
[[noreturn]] void fail_unknown_name(std::string_view what, std::string_view name, const Table& table) {
  std::string known;
  for (const auto& each : table) known += fmt::format("{}{}", known.empty() ? "" : ", ", each.name);
  throw FormatError(fmt::format("unknown {} {}; expected one of {}", what, brief(name), known));
}

std::string with_key(const std::string& key, const std::string& text) {
  return key.empty() || text.empty() ? text : fmt::format("key {}: {}", sim::cut_to(key, 80), text);
}

bool is_read_step(const Json& step) { return step.front() == "r"; }

bool observes_state(const Workload& workload, const Op& op) {
  if (!op.is_ok() || !sim::has_word(workload.observers, op.name)) return false;
  if (op.name == "acquire") return op.result != false;
  return op.name != "txn" || std::any_of(op.result.begin(), op.result.end(), is_read_step);
}

bool tries_to_write(const Op& op) {
  if (op.name == "txn") return !std::all_of(op.value.begin(), op.value.end(), is_read_step);
  return sim::has_word("add append cas enqueue transfer write", op.name);
}

/// A pass says little unless this is true: a server that rejects every write is consistent too.
bool reads_after_write(const Workload& workload, const Ops& ops) {
  const auto first =
      std::ranges::find_if(ops, [](const Op* op) { return tries_to_write(*op) && op->is_ok() && op->result != false; });
  return first != ops.end() && std::ranges::any_of(ops, [&](const Op* op) {
           return observes_state(workload, *op) && op->ended.order > (*first)->invoked.order;
         });
}

std::vector<std::string> keys_read_by(const Op& op) {
  if (op.name != "txn") return {op.key};
  std::vector<std::string> keys;
  for (const Json& step : op.value)
    if (is_read_step(step)) keys.push_back(as_name(step[1]));
  return keys;
}

/// Earlier reads cannot show what the last fault has destroyed.
bool owes_final_read(const Workload& workload, const Ops& ops) {
  std::map<std::string, bool> is_owed;  // by key
  for (const Op* op : ops)
    for (const std::string& key : keys_read_by(*op)) {
      if (op->is_final && !tries_to_write(*op)) is_owed.try_emplace(key, true);
      if (is_owed.contains(key) && observes_state(workload, *op)) is_owed[key] = false;
    }
  return std::ranges::any_of(is_owed, [](const auto& each) { return each.second; });
}

Anomaly first_case(const std::string& name, const Finding& finding, const Settings& settings) {
  const Op& op = *finding.op;
  Anomaly anomaly{name, op.process, with_key(op.key, finding.evidence), 1, settings.allowed.contains(name)};
  anomaly.operations.push_back({op.process, op.invoked.time, op.ended.time});
  for (const Op* other : finding.others)
    anomaly.operations.push_back({other->process, other->invoked.time, other->ended.time});
  if (!op.key.empty()) anomaly.keys.push_back(op.key);
  if (!finding.value.is_null()) anomaly.keys.push_back(as_name(finding.value));
  return anomaly;
}

std::vector<Anomaly> summarize(const Workload& workload, const std::vector<Finding>& findings,
                               const Settings& settings) {
  std::vector<Anomaly> anomalies;
  for (const std::string_view kind : sim::parts_of(workload.anomalies, ' '))
    anomalies.push_back({fmt::format("{}.{}", workload.name, kind), "", ""});
  for (const Finding& finding : findings) {
    const std::string name = fmt::format("{}.{}", workload.name, finding.anomaly);
    const auto known = std::ranges::find(anomalies, name, &Anomaly::name);
    Anomaly& anomaly = known != anomalies.end() ? *known : anomalies.emplace_back();
    if (anomaly.count++ == 0) anomaly = first_case(name, finding, settings);
  }
  std::erase_if(anomalies, [](const Anomaly& each) { return each.count == 0; });
  return anomalies;
}

void count_operations(const Workload& workload, std::span<const Op> operations, bool has_seen_write, Report& report) {
  const auto add = [&](std::string_view kind, std::uint64_t succeeded, std::string_view reason) {
    report.coverage.operations.push_back(
        {fmt::format("{}.{}", workload.name, kind), succeeded, fmt::format("{}: {}", workload.name, reason)});
  };
  std::map<std::string_view, std::uint64_t> succeeded;
  for (const Op& op : operations) succeeded[op.name] += op.is_ok() ? 1U : 0U;
  for (const auto& [name, count] : succeeded) add(name, count, fmt::format("no {} succeeded", name));
  if (!std::ranges::any_of(operations, tries_to_write)) return;
  constexpr std::string_view unread = "no read followed a successful write";
  add("read_after_write", has_seen_write ? 1 : 0, unread);
  report.coverage.explains_caveat = !has_seen_write && report.caveat.empty();
  if (report.coverage.explains_caveat) report.caveat = unread;
}

}  // namespace

const Workload& workload_named(std::string_view name) {
  const auto found = std::ranges::find(workload_table, name, &Workload::name);
  if (found == workload_table.end()) fail_unknown_name("workload", name, workload_table);
  return *found;
}

isolation::Model isolation_named(std::string_view name) {
  if (const std::optional<isolation::Model> model = isolation::model_named(name)) return *model;
  fail_unknown_name("isolation level", name, isolation::models);
}

const history::Model* object_model_named(std::string_view name) {
  if (const history::Model* const model = history::model_named(name)) return model;
  std::vector<std::string_view> known;
  for (const history::Model* each : history::models()) known.push_back(each->name());
  throw FormatError(fmt::format("expected one of {}, found {}", fmt::join(known, ", "), name));
}

std::set<std::string> anomalies_named(std::string list) {
  std::set<std::string> names;
  std::ranges::replace(list, ',', ' ');
  for (const std::string_view name : sim::parts_of(list, ' ')) {
    if (name.empty() || name == "none") continue;
    const std::size_t dot = name.find('.');
    if (dot == std::string_view::npos)
      throw FormatError(fmt::format("expected WORKLOAD.ANOMALY, such as queue.duplicated, found {}", brief(name)));
    const Workload& workload = workload_named(name.substr(0, dot));
    if (workload.anomalies.empty()) throw FormatError(fmt::format("no anomaly of {} can be allowed", workload.name));
    if (!sim::has_word(workload.anomalies, name.substr(dot + 1)))
      throw FormatError(fmt::format("unknown anomaly {}; those of {} are {}", brief(name), workload.name,
                                    fmt::join(sim::parts_of(workload.anomalies, ' '), ", ")));
    names.emplace(name);
  }
  return names;
}

std::string Anomaly::text() const {
  if (name.empty()) return evidence;
  return fmt::format("{}{}: {}", name, count > 1 ? fmt::format(" ({} cases)", count) : "", evidence);
}

const Anomaly* Report::violation() const {
  const auto found = std::ranges::find(anomalies, false, &Anomaly::is_allowed);
  return found == anomalies.end() ? nullptr : &*found;
}

Report check(const Workload& workload, std::span<const Op> operations, const Settings& settings) {
  Report report{workload.name, operations.size()};
  if (std::ranges::none_of(operations, [&](const Op& op) { return observes_state(workload, op); }))
    report.undecided = fmt::format("no {}{} succeeded", fmt::join(sim::parts_of(workload.observers, ' '), " or "),
                                   workload.observers == "txn" ? " with a read" : "");
  std::map<std::string, Ops> parts;
  for (const Op& op : operations) parts[workload.is_per_key ? op.key : ""].push_back(&op);
  const bool has_seen_write =
      std::ranges::any_of(parts, [&](const auto& part) { return reads_after_write(workload, part.second); });
  std::vector<Finding> all;
  for (const auto& [key, ops] : parts) {
    const Findings findings = workload.checker(ops, settings);
    all.insert(all.end(), findings.found.begin(), findings.found.end());
    const bool matters = !findings.has_nothing_to_lose || !has_seen_write;
    if (report.undecided.empty() && matters) report.undecided = with_key(key, findings.undecided);
    if (report.undecided.empty() && owes_final_read(workload, ops))
      report.undecided = with_key(key, "the final read did not succeed");
    if (report.caveat.empty()) report.caveat = findings.caveat;
    if (!findings.ambiguity.empty()) report.coverage.unchecked = {findings.ambiguity};
  }
  if (report.undecided.empty()) count_operations(workload, operations, has_seen_write, report);
  report.anomalies = summarize(workload, all, settings);
  return report;
}

}  // namespace orrery::checkers
