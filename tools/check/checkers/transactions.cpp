// After a transaction with an unknown outcome a client counts as a new process, because that one may commit later.
#include "tools/check/checkers/transactions.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "algorithms/isolation/check.hpp"
#include "algorithms/isolation/inference.hpp"
#include "tools/check/checkers/checkers.hpp"

namespace orrery::checkers {
namespace {

bool has_step(const Ops& ops, const char* kind) {
  return std::ranges::any_of(ops, [&](const Op* op) {
    return std::any_of(op->value.begin(), op->value.end(), [&](const Json& step) { return step[0] == kind; });
  });
}

void report_anomaly(const Ops& ops, const Transactions& all, const isolation::Anomaly& anomaly, isolation::Model model,
                    Findings& findings) {
  const isolation::Words words = all.words([](isolation::TransactionId id) { return fmt::format("T{}", id + 1); });
  std::string evidence = fmt::format("not {}: {}", isolation::name_of(model), words.sentence(anomaly));
  Ops involved;
  for (const isolation::TransactionId id : isolation::transactions_of(all.converted(), anomaly)) {
    involved.push_back(ops[id]);
    evidence += fmt::format("; {} is {}", words.name(id), mention(*ops[id]));
  }
  const Op& shown = *(involved.empty() ? ops : involved).back();
  findings.add(std::string(isolation::name_of(anomaly)), shown, std::move(evidence), involved);
}

/// Below strict serializability, an append can be ordered after any read that lacks it. Not so after a final read.
void check_final_reads(const Ops& ops, Findings& findings) {
  if (std::ranges::none_of(ops, &Op::is_final)) return;
  std::map<Json, std::map<Json, const Op*>> witnesses;  // by key and value: what first acknowledged or returned it
  for (const auto& [op, is_completion] : events_of(ops))
    for (const Json& step : op->result) {
      auto& known = witnesses[step[1]];
      if (is_completion)
        for (const Json& value : step[0] == "r" ? step[2] : Json::array({step[2]})) known.try_emplace(value, op);
      if (is_completion || step[0] != "r" || !op->is_final) continue;
      for (const auto& [value, witness] : known)
        if (std::find(step[2].begin(), step[2].end(), value) == step[2].end())
          findings.add("lost", *op,
                       fmt::format("key {} had {} after {}, but the final read {} returned {}", brief(step[1]),
                                   brief(value), mention(*witness), when(op->invoked), brief(step[2])),
                       {witness}, value);
    }
}

}  // namespace

std::uint32_t Transactions::Numbering::of(const Json& value) {
  const auto [found, is_new] = numbers.try_emplace(value, static_cast<std::uint32_t>(values.size()));
  if (is_new) values.push_back(value);
  return found->second;
}

Transactions::Transactions(const Ops& ops, isolation::Datatype datatype) {
  converted_.datatype = datatype;
  elements_.of(nullptr);  // reserves the number isolation::nothing
  std::map<std::string, std::uint32_t> sessions;
  std::uint32_t session_count = 0;
  for (const Op* op : ops) {
    const auto [session, is_new] = sessions.try_emplace(op->process, session_count);
    if (is_new) ++session_count;
    const bool is_known = op->outcome != Outcome::unknown;
    converted_.begin(op->outcome, session->second, op->invoked.order, is_known ? op->ended.order : isolation::never);
    if (!is_known) sessions.erase(session);
    for (const Json& step : op->is_ok() ? op->result : op->value) add_step(step, op->is_ok());
  }
}

void Transactions::add_step(const Json& step, bool is_committed) {
  const isolation::Key key = keys_.of(step[1]);
  if (step[0] != "r") return converted_.write(key, elements_.of(step[2]));
  if (!is_committed) return;
  if (converted_.datatype == isolation::Datatype::register_) return converted_.read(key, elements_.of(step[2]));
  std::vector<isolation::Element> found;
  for (const Json& element : step[2]) found.push_back(elements_.of(element.is_null() ? Json("nil") : element));
  converted_.read(key, found);
}

isolation::Words Transactions::words(std::function<std::string(isolation::TransactionId)> name) const {
  return {converted_,
          {std::move(name), [this](isolation::Key key) { return brief(keys_.values[key]); },
           [this](isolation::Element element) { return brief(elements_.values[element]); }}};
}

Findings check_transactions(const Ops& ops, const Settings& settings) {
  const bool has_registers = has_step(ops, "w");
  if (has_registers && has_step(ops, "append"))
    return {.undecided = R"(transactions must use either "append" or "w", but these use both)"};
  const Transactions all(ops, has_registers ? isolation::Datatype::register_ : isolation::Datatype::list);
  Findings findings;
  if (!has_registers) check_final_reads(ops, findings);
  try {
    const isolation::Checked checked = isolation::check(all.converted());
    if (const isolation::Anomaly* const anomaly = checked.against(settings.isolation))
      report_anomaly(ops, all, *anomaly, settings.isolation, findings);
    else if (checked.verdict(settings.isolation) != isolation::Verdict::yes)
      findings.undecided = "the search for an order of the writes gave up";
  } catch (const isolation::WrittenTwice& twice) {
    findings.undecided = fmt::format("{} repeats an earlier write, so a read does not identify its writer",
                                     mention(*ops[all.converted().ops[twice.second].transaction]));
  }
  return findings;
}

}  // namespace orrery::checkers
