// Handles workloads that are not about one object at a time, such as transactions. Whatever can be read as a single
// operation is; for the rest, the error names the checker to use.
#include <algorithm>
#include <array>
#include <map>

#include <fmt/format.h>

#include "sim/language/nearest.hpp"
#include "tools/check/interpret.hpp"
#include "tools/check/nemesis.hpp"

namespace orrery::tools {
namespace {

using history::ValueId;
using history::ValueKind;
using history::Values;

/// A Jepsen workload, identified by an operation that only it has.
struct Workload {
  std::string_view operation;
  std::string_view what;
};
constexpr std::array workloads{
    Workload{"drain", "a queue that is drained at the end (Jepsen's total-queue); use --workload queue"},
    Workload{"transfer", "transfers between accounts; use --workload bank"},
    Workload{"generate", "unique ID generation; use --workload unique-ids"},
    Workload{"send", "Kafka-style logs; use --workload log"},
    Workload{"poll", "Kafka-style logs; use --workload log"},
    Workload{"read-init", "a test of causal consistency, which is not supported; use jepsen.tests.causal"},
    Workload{"insert", "predicates in transactions; use jepsen.tests.adya"},
};

/// The only operation of a transaction such as `[[:append 5 1]]`, or nothing.
std::optional<ValueId> only_operation(const Values& values, ValueId transaction) {
  if (transaction == absent || values.kind(transaction) != ValueKind::list || values.length(transaction) != 1)
    return std::nullopt;
  const ValueId operation = values.last_of(transaction);
  const bool has_parts = values.kind(operation) == ValueKind::list && values.length(operation) >= 2;
  return has_parts ? std::optional(operation) : std::nullopt;
}

[[noreturn]] void fail_transaction(const RawHistory& raw, const Entry& entry) {
  const Values& values = raw.values;
  const bool is_list = entry.value != absent && values.kind(entry.value) == ValueKind::list;
  raw.cursor().fail(
      entry.place,
      fmt::format(
          "{}: a single-object model can only check transactions of one operation; without --model, lists of [:r KEY "
          "VALUE], [:append KEY VALUE] and [:w KEY VALUE] are checked as transactions",
          is_list ? fmt::format("a transaction of {} operations", values.length(entry.value)) : "a transaction"));
}

}  // namespace

void unwrap_transactions(RawHistory& raw) {
  Values& values = raw.values;
  for (Entry& each : raw.entries) {
    if (each.op == absent || each.type > EntryType::end || name_of(values, each.op) != "txn") continue;
    const std::optional<ValueId> operation = only_operation(values, each.value);
    if (!operation) {
      if (each.type == EntryType::invoke || ending_of(each) == Ending::ok) fail_transaction(raw, each);
      each.op = absent;  // a failed or indeterminate completion needs no details
      each.value = absent;
      continue;
    }
    const std::vector<ValueId> parts = values.elements(*operation);
    each.op = parts[0];
    each.key = parts[1];
    each.value = parts.size() > 2 ? parts[2] : ValueId{Values::nil};
  }
}

void refuse_multi_registers(const RawHistory& raw) {
  const Values& values = raw.values;
  const auto last_in = [&](ValueId list) {
    return list != absent && values.kind(list) == ValueKind::list && list != Values::empty_list ? values.last_of(list)
                                                                                                : absent;
  };
  const auto is_read_of_key = [&](ValueId part) {  // [:r KEY nil]
    return last_in(part) == Values::nil && values.length(part) == 3 &&
           call_named(name_of(values, values.elements(part).front())) == Call::read;
  };
  for (const Entry& each : raw.entries) {
    if (each.type != EntryType::invoke || each.op == absent) continue;
    const ValueId last = last_in(each.value);
    if ((is_read_of_key(last) || is_read_of_key(last_in(last))) && call_named(name_of(values, each.op)) == Call::read)
      raw.cursor().fail(
          each.place,
          "this read is a list of reads, [[:r KEY nil] ...]: no model reads and writes several registers at once; "
          "--isolation checks such operations as transactions, provided that no value is written twice");
  }
}

void refuse_causal_reverse(const RawHistory& raw) {
  const Values& values = raw.values;
  const Entry* set_read = nullptr;
  bool has_writes = false;
  for (const Entry& each : raw.entries) {
    if (each.op == absent || each.value == absent || is_nemesis(values, each)) continue;
    const bool is_pair = values.kind(each.value) == ValueKind::list && values.length(each.value) == 2;
    const ValueKind kind = values.kind(is_pair ? values.last_of(each.value) : each.value);
    const std::string name = name_of(values, each.op);
    if (name == "write" && kind == ValueKind::integer)
      has_writes = true;
    else if (name != "read" || (kind != ValueKind::set && kind != ValueKind::nil))
      return;
    if (kind == ValueKind::set && set_read == nullptr) set_read = &each;
  }
  if (has_writes && set_read != nullptr)
    raw.cursor().fail(set_read->place,
                      "writes are numbers and reads are sets of them: this is a test for the causal reverse anomaly, "
                      "which is not supported; use jepsen.tests.causal-reverse");
}

bool has_keys_in_values(RawHistory& raw) {
  const Values& values = raw.values;
  std::uint64_t pairs = 0;   // values that could be [key value]
  std::uint64_t proofs = 0;  // values that must be [key value]
  std::uint64_t others = 0;
  for (const Entry& each : raw.entries) {
    if (each.type != EntryType::invoke || each.op == absent || is_nemesis(values, each)) continue;
    const std::string name = name_of(values, each.op);
    const std::optional<Call> call = call_named(name);
    const bool is_list =
        each.key == absent && !each.has_arguments && each.value != absent && values.kind(each.value) == ValueKind::list;
    const bool is_pair = is_list && values.length(each.value) == 2;
    const ValueId second = is_pair ? values.last_of(each.value) : ValueId{Values::nil};
    const bool is_swap = is_pair && values.kind(second) == ValueKind::list && values.length(second) == 2;
    const bool is_triple = is_list && values.length(each.value) == 3;  // [key expected new]
    if (call == Call::cas ? !is_swap && !is_triple : !is_pair) {
      ++others;
      continue;
    }
    ++pairs;
    // An operation that asks for a value cannot know it yet, so this must be a key.
    const bool only_asks = call == Call::read || call == Call::dequeue || call == Call::acquire;
    if (call == Call::cas || (only_asks && second == Values::nil)) ++proofs;
  }
  if (proofs > 0 && others > 0)
    raw.remarks.push_back(
        fmt::format("only {} of {} invocations have a value of the form [KEY VALUE], so all are read as plain values; "
                    "pass --keyed yes to read keys",
                    pairs, pairs + others));
  return proofs > 0 && others == 0;
}

bool may_have_keys_in_values(const RawHistory& raw) {
  const Values& values = raw.values;
  return std::ranges::all_of(raw.entries, [&](const Entry& each) {
    if (each.type != EntryType::invoke || is_nemesis(values, each)) return true;
    const bool is_pair = each.key == absent && each.outer_key == absent && !each.has_arguments &&
                         each.value != absent && values.kind(each.value) == ValueKind::list &&
                         values.length(each.value) == 2;
    return is_pair && (each.op == absent || call_named(name_of(values, each.op)) != Call::cas);
  });
}

bool has_keys_in_results(const RawHistory& raw) {
  const Values& values = raw.values;
  std::map<ValueId, ValueId> asked;  // the key of each process's pending read
  for (const Entry& each : raw.entries) {
    if (each.type > EntryType::end || each.value == absent) continue;
    const bool is_pair = values.kind(each.value) == ValueKind::list && values.length(each.value) == 2;
    const ValueId key = is_pair ? values.last_of(values.front_of(each.value)) : absent;
    if (each.type == EntryType::invoke) {
      const bool reads = each.op != absent && call_named(name_of(values, each.op)) == Call::read;
      asked[each.process] = reads ? key : absent;
      continue;
    }
    const auto own = asked.find(each.process);
    const bool is_answer = own != asked.end() && own->second != absent && ending_of(each) == Ending::ok;
    if (is_answer && each.value != Values::nil && key != own->second) return false;
  }
  return true;
}

void fail_unknown_operation(const RawHistory& raw, const Entry& entry) {
  const Values& values = raw.values;
  const std::string name = name_of(values, entry.op);
  const std::string shown =
      values.kind(entry.op) == ValueKind::word ? values.print(entry.op) : fmt::format("\"{}\"", name);
  for (const Workload& each : workloads)
    if (each.operation == name)
      raw.cursor().fail(entry.op_place,
                        fmt::format("no model has an operation {}: it belongs to {}", shown, each.what));
  const auto near = sim::nearest(name, call_words());
  const std::string_view colon = shown.starts_with(':') ? ":" : "";
  raw.cursor().fail(entry.op_place, fmt::format("no model has an operation {}{}", shown,
                                                near ? fmt::format("; did you mean {}{}?", colon, *near) : ""));
}

}  // namespace orrery::tools
