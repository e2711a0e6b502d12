// Reads a history of one workload with the parsers of all formats. As in Jepsen, stale reads of a set and repeated
// deliveries are allowed by default. Unlike there, the value of a failed write is not.
#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "tools/check/checkers/forms.hpp"
#include "tools/check/formats.hpp"
#include "tools/check/interpret.hpp"
#include "tools/check/kafka_operations.hpp"
#include "tools/check/nemesis.hpp"
#include "tools/check/recorder.hpp"
#include "tools/check/workload_files.hpp"

namespace orrery::tools {
namespace {

using history::ValueId;
using history::ValueKind;

constexpr const char* tolerated_by_jepsen = "set.stale queue.duplicated";

struct TellingOperation {
  std::string_view name;
  std::string_view workload;
};
constexpr std::array telling_operations = std::to_array<TellingOperation>(
    {{"transfer", "bank"}, {"drain", "queue"}, {"generate", "unique-ids"}, {"poll", "log"}, {"send", "log"}});

/// Spares most files from being parsed twice.
bool may_have_telling_operation(std::string_view text) {
  return std::ranges::any_of(telling_operations,
                             [&](const TellingOperation& each) { return text.contains(each.name); });
}

/// Keywords become strings, and sets become lists.
checkers::Json checker_value(const history::Values& values, ValueId id) {
  const ValueKind kind = id == absent ? ValueKind::nil : values.kind(id);
  if (kind == ValueKind::nil) return nullptr;
  if (kind == ValueKind::flag) return id == history::Values::yes;
  if (kind == ValueKind::integer) return values.number(id);
  if (kind == ValueKind::text || kind == ValueKind::word) return name_of(values, id);
  checkers::Json all = kind == ValueKind::map ? checkers::Json::object() : checkers::Json::array();
  for (const ValueId each : values.elements(kind == ValueKind::list ? id : values.list_in(id)))
    if (kind == ValueKind::map)
      all[name_of(values, values.last_of(values.front_of(each)))] = checker_value(values, values.last_of(each));
    else
      all.push_back(checker_value(values, each));
  return all;
}

bool is_client_entry(const RawHistory& raw, const Entry& entry) {
  return entry.type <= EntryType::end && !is_nemesis(raw.values, entry);
}

const checkers::Workload* inferred_workload(const RawHistory& raw) {
  for (const Entry& entry : raw.entries) {
    if (!is_client_entry(raw, entry) || entry.op == absent) continue;
    std::string name = name_of(raw.values, entry.op);
    if (name == "txn" && has_kafka_steps(checker_value(raw.values, entry.value))) name = "poll";
    for (const TellingOperation& each : telling_operations)
      if (each.name == name) return &checkers::workload_named(each.workload);
  }
  return nullptr;
}

void set_invocation(checkers::Op& op, const RawHistory& raw, const Entry& entry) {
  if (entry.op == absent) raw.cursor().fail(entry.place, "the invocation names no operation" + raw.hint("op"));
  op.name = name_of(raw.values, entry.op);
  op.is_final = op.name == "final-read";
  const bool increments = sim::has_word("inc increment", sim::lower_case(op.name));
  if (const std::optional<Call> call = call_named(op.name)) op.name = name_of(*call);
  for (const ValueId part : {entry.outer_key, entry.key})
    if (part != absent) op.key += (op.key.empty() ? "" : "/") + name_of(raw.values, part);
  op.value = checker_value(raw.values, entry.value);
  // A single argument is the value, but a list in a list may be a transaction of one step.
  if (entry.has_arguments && op.value.size() == 1 && op.value[0].is_primitive()) op.value = checkers::Json(op.value[0]);
  if (increments && op.value.empty()) op.value = 1;
}

void set_completion(checkers::Op& op, const RawHistory& raw, const Entry& entry) {
  op.outcome = outcome_of(ending_of(entry));
  if (!op.is_ok() && !has_kafka_steps(op.value)) return;
  const bool only_repeats = op.name == "cas" || op.name == "append";
  op.result = checker_value(raw.values, entry.result != absent || only_repeats ? entry.result : entry.value);
  if (op.name == "acquire" && entry.result == absent && op.result.is_null()) op.result = true;
}

std::vector<checkers::Op> paired_operations(const RawHistory& raw) {
  std::vector<checkers::Op> ops;
  std::map<ValueId, std::size_t> open;  // by process
  history::Position position = 0;
  for (const Entry& entry : raw.entries) {
    if (!is_client_entry(raw, entry)) continue;
    const ValueId id = entry.process == absent ? entry.id : entry.process;
    if (id == absent) raw.cursor().fail(entry.place, "the operation has no process" + raw.hint("process"));
    const std::string process = checkers::process_label(name_of(raw.values, id));
    const checkers::Point point{++position, entry.time, entry.place.line};
    if (entry.type == EntryType::invoke) {
      if (!open.try_emplace(id, ops.size()).second)
        raw.cursor().fail(
            entry.place, fmt::format("{} invokes an operation while the one from line {} is still in progress", process,
                                     ops[open[id]].invoked.line));
      set_invocation(ops.emplace_back(checkers::Op{.process = process, .invoked = point}), raw, entry);
    } else if (const auto own = open.extract(id)) {
      ops[own.mapped()].ended = point;
      set_completion(ops[own.mapped()], raw, entry);
    } else {
      raw.cursor().fail(entry.place, process + " completes an operation that it did not invoke");
    }
  }
  return ops;
}

/// Whether values are `[KEY VALUE]`, as in Jepsen's independent tests.
bool is_independent_test(RawHistory& raw) {
  if (!has_keys_in_values(raw)) return false;
  if (has_keys_in_results(raw)) return true;
  raw.remarks.emplace_back(
      "invocations have the form [KEY VALUE] but results do not, so all are read as plain values; pass --keyed yes to "
      "read keys");
  return false;
}

void split_off_key(checkers::Op& op, bool results_have_keys) {
  if (!op.value.is_array() || op.value.size() != 2)
    throw checkers::FormatError("expected [KEY VALUE], found " + checkers::brief(op.value));
  if (results_have_keys && op.result.is_array() && op.result.size() == 2) op.result = checkers::Json(op.result[1]);
  op.key = checkers::as_name(op.value[0]);
  op.value = checkers::Json(op.value[1]);
}

std::vector<checkers::Op> workload_operations(RawHistory& raw, std::string_view workload, bool is_keyed,
                                              HistoryCoverage& coverage) {
  std::vector<checkers::Op> paired = paired_operations(raw);
  const bool is_kafka = workload == "log" && std::ranges::any_of(paired, has_kafka_steps, &checkers::Op::value);
  KafkaHistory kafka(paired);
  const bool results_have_keys = is_keyed && has_keys_in_results(raw);
  std::vector<checkers::Op> all;
  for (checkers::Op& op : paired) {
    const Place place{op.invoked.line, 1};
    try {
      if (is_keyed) split_off_key(op, results_have_keys);
      if (workload == "set" && op.is_ok() && op.result.is_null()) op.result = checkers::Json::array();
      for (checkers::Op& part : is_kafka ? kafka.log_operations_of(op) : std::vector{std::move(op)})
        checkers::check_form(workload, all.emplace_back(std::move(part)));
    } catch (const checkers::FormatError& error) {
      raw.cursor().fail(place, error.what());
    }
  }
  raw.remarks.insert(raw.remarks.end(), kafka.unchecked().begin(), kafka.unchecked().end());
  coverage.unchecked.insert(coverage.unchecked.end(), kafka.unchecked().begin(), kafka.unchecked().end());
  return all;
}

}  // namespace

std::optional<WorkloadFile> read_jepsen_workload(std::string_view name, std::string_view text,
                                                 const ReadingOptions& options, const checkers::Workload* workload) {
  if (workload == nullptr && !may_have_telling_operation(text)) return std::nullopt;
  Cursor cursor(name, text);
  RawHistory raw(cursor, options.meanings);
  try {
    read_any_format(cursor, raw);
  } catch (const BadInput&) {
    if (workload != nullptr) throw;
    return std::nullopt;  // the reader of transactions accepts more, and otherwise reports the same error
  }
  if (workload == nullptr) workload = inferred_workload(raw);
  if (workload == nullptr) return std::nullopt;
  part_records(raw);
  if (options.order == ReadingOptions::Order::times && !sort_by_time(raw.entries))
    throw BadInput("--order times: some entries of the history have no timestamp");
  warn_of_contradicting_times(raw);
  WorkloadFile file{.format = raw.format, .coverage = coverage_of(raw)};
  file.settings.allowed = checkers::anomalies_named(tolerated_by_jepsen);
  file.operations[workload->name] = workload_operations(
      raw, workload->name, options.keyed ? *options.keyed : is_independent_test(raw), file.coverage);
  file.remarks = std::move(raw.remarks);
  if (!raw.passed_over.empty()) file.remarks.push_back(fmt::format("ignored: {}", fmt::join(raw.passed_over, ", ")));
  return file;
}

bool has_only_balances(const ReadHistory& read) {
  bool has_any = false;
  for (const history::Operation& each : read.history.operations) {
    if (each.call != Call::read) return false;
    if (each.outcome != Outcome::ok) continue;
    const checkers::Json found = checker_value(read.history.values, each.result);
    has_any = found.is_object() && !found.empty() && found.front().is_number();
    if (!has_any) return false;
  }
  return has_any && !read.tells_initial && !read.initial_unknown;
}

}  // namespace orrery::tools
