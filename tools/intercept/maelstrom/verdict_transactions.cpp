// Checks transactions with algorithms/isolation, which uses Elle's models and anomaly names.
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "algorithms/isolation/check.hpp"
#include "algorithms/isolation/inference.hpp"
#include "tools/check/checkers/transactions.hpp"
#include "tools/intercept/maelstrom/operations.hpp"
#include "tools/intercept/maelstrom/verdict.hpp"

namespace orrery::maelstrom {
namespace {

struct Translation {
  CheckedOps operations;
  std::map<std::pair<std::int64_t, std::string>, std::uint64_t> written{};  ///< by key and value: Moment::order
  Ruling values_written{Claim::values_written};
};

bool was_written(const Translation& all, std::int64_t key, const Value& value, const Asked& read) {
  const auto write = all.written.find({key, value.dump()});
  return write != all.written.end() && write->second < read.ended.order;
}

/// Maelstrom accepts a read of a register value that was never written, such as the 0 of a Go map. So that a scenario
/// can allow these and still check isolation, they violate a property of their own.
void add_transaction(Translation& into, const Asked& asked, const Txn& txn, bool has_lists) {
  checkers::Op& op = into.operations.add(asked, "txn");
  Value& steps = asked.is_ok() ? op.result : op.value;
  std::size_t place = 0;
  std::set<std::int64_t> own;  // keys that this transaction has written
  for (const TxnStep& step : steps_in(txn.steps)) {
    const Value found = asked.is_ok() ? asked.answer[place++][2] : Value();
    if (step.written) {
      steps.push_back(Value::array({has_lists ? "append" : "w", step.key, *step.written}));
      own.insert(step.key);
    } else if (has_lists || found.is_null() || own.contains(step.key) || was_written(into, step.key, found, asked)) {
      steps.push_back(Value::array({"r", step.key, found}));
    } else if (into.values_written.evidence.empty()) {
      into.values_written = {
          Claim::values_written, asked.client,
          fmt::format(
              "T{} read {} from key {}, which no transaction had written there; a key without a value reads as null",
              asked.id.value, in_short(found.dump()), step.key)};
    }
  }
}

Translation translated(const Config& config, const History& history) {
  Translation all{CheckedOps(config)};
  for (const Asked& each : history.operations())
    if (const auto* txn = each.command.as<Txn>())
      for (const TxnStep& step : steps_in(txn->steps))
        if (step.written) all.written.try_emplace({step.key, std::to_string(*step.written)}, each.invoked.order);
  for (const Asked& each : history.operations())
    if (const auto* txn = each.command.as<Txn>())
      add_transaction(all, each, *txn, config.workload == Workload::txn_list_append);
  return all;
}

Verdict verdict_of(const Config& config, const Translation& all) {
  const checkers::Ops ops = all.operations.ops();
  const checkers::Transactions transactions(
      ops, config.workload == Workload::txn_list_append ? isolation::Datatype::list : isolation::Datatype::register_);
  const isolation::Checked checked = isolation::check(transactions.converted());
  const auto asked = [&](isolation::TransactionId id) -> const Asked& { return all.operations.origin(ops[id]); };
  const isolation::Words words =
      transactions.words([&](isolation::TransactionId id) { return fmt::format("T{}", asked(id).id.value); });
  Verdict verdict{{{"valid?", true}}, {{Claim::isolation}}};
  if (config.workload == Workload::txn_rw_register) verdict.rulings.push_back(all.values_written);
  for (const isolation::Model model : config.models) {
    const isolation::Anomaly* const anomaly = checked.against(model);
    if (anomaly == nullptr && checked.verdict(model) == isolation::Verdict::unknown &&
        verdict.summary["valid?"] == true)
      verdict.summary["valid?"] = ":unknown";
    if (anomaly == nullptr) continue;
    verdict.summary["valid?"] = false;
    verdict.summary["anomalies"][isolation::name_of(*anomaly)] = words.sentence(*anomaly);
    const std::vector<isolation::TransactionId> involved =
        isolation::transactions_of(transactions.converted(), *anomaly);
    verdict.rulings.front() = {Claim::isolation, involved.empty() ? no_node : asked(involved.front()).client,
                               fmt::format("not {}: {}", isolation::name_of(model), words.sentence(*anomaly))};
  }
  if (verdict.summary["valid?"] != false) return verdict;
  const Value anomalies = verdict.summary["anomalies"];
  for (const auto& [name, sentence] : anomalies.items()) verdict.summary["anomaly-types"].push_back(":" + name);
  for (const isolation::Model model : checked.weakest_broken())
    verdict.summary["not"].push_back(fmt::format(":{}", isolation::name_of(model)));
  return verdict;
}

}  // namespace

Verdict verdict_on_transactions(const Config& config, const History& history) {
  try {
    return verdict_of(config, translated(config, history));
  } catch (const isolation::WrittenTwice&) {  // possible with a scenario's scripted operations
    return {{{"valid?", ":unknown"},
             {"error", "the same value is written to a key twice, so a read does not identify its writer"}},
            {}};
  }
}

}  // namespace orrery::maelstrom
