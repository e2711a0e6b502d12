// Checks a register with the linearizability checker of sim/history.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/history/explain.hpp"
#include "tools/check/checkers/checkers.hpp"

namespace orrery::checkers {
namespace {

history::ValueId interned(const Json& value, history::Values& values) {
  if (value.is_null()) return history::Values::nil;
  if (value.is_number_integer()) return values.integer(value.get<std::int64_t>());
  return value.is_string() ? values.text(as_name(value)) : values.word(as_name(value));
}

void add_register_op(const Op& op, history::History& into) {
  history::Operation& added = into.operations.emplace_back();
  added.process = static_cast<std::uint32_t>(std::ranges::find(into.processes, op.process) - into.processes.begin());
  if (added.process == into.processes.size()) into.processes.push_back(op.process);
  added.outcome = op.outcome;
  added.invoked = op.invoked.order;
  if (op.is_ok()) added.returned = op.ended.order;
  if (op.name == "read") {
    added.call = Call::read;
    added.result = interned(op.result, into.values);
  } else if (op.name == "write") {
    added.call = Call::write;
    added.argument = interned(op.value, into.values);
  } else {
    added.call = Call::cas;
    added.argument = interned(op.value[0], into.values);
    added.second = interned(op.value[1], into.values);
    if (op.is_ok()) added.result = history::Values::flag(op.result != false);
  }
}

std::string evidence_of(const history::Explanation& explanation, const history::History& converted, const Ops& ops) {
  constexpr std::size_t others_max = 5;
  const auto described = [&](std::uint32_t index) {
    const Op& op = *ops[index];
    return fmt::format("`{}` by {} (invoked {}{})", history::text_of(converted, converted.operations[index]),
                       op.process, when(op.invoked), op.is_ok() ? ", completed " + when(op.ended) : "");
  };
  std::vector<std::string> others;
  for (const std::uint32_t index : explanation.operations)
    if (index != explanation.offending) others.push_back(described(index));
  if (others.empty()) return described(explanation.offending) + " found a value that the register cannot have had";
  return fmt::format("{} contradicts {}{}", described(explanation.offending),
                     fmt::join(std::span(others).last(std::min(others.size(), others_max)), " and "),
                     others.size() > others_max ? " and earlier operations" : "");
}

}  // namespace

Findings check_register(const Ops& ops, const Settings&) {
  const history::Model& model = *history::model_named("cas-register");
  history::History converted;
  converted.keys.emplace_back();
  for (const Op* op : ops) add_register_op(*op, converted);
  const history::Checked checked = history::check(converted, model);
  Findings findings;
  if (checked.verdict == history::Verdict::unknown)
    findings.undecided = "the search for a linearization gave up; use more keys, fewer clients or unique values";
  if (checked.verdict != history::Verdict::no) return findings;
  const history::Explanation explanation = history::explain(converted, model, checked.parts[checked.wrong.front()]);
  Ops others;
  for (const std::uint32_t index : explanation.operations)
    if (index != explanation.offending) others.push_back(ops[index]);
  findings.add("not-linearizable", *ops[explanation.offending], evidence_of(explanation, converted, ops), others);
  return findings;
}

}  // namespace orrery::checkers
