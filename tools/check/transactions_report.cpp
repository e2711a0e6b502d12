// The text report truncates long cycles; the JSON report has them in full.
#include "tools/check/transactions_report.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"

namespace orrery::tools {
namespace {

using isolation::Anomaly;
using isolation::Dependency;
using isolation::OpId;
using isolation::TransactionId;

constexpr std::size_t steps_told = 12;
constexpr std::size_t ops_told = 12;

std::vector<std::string> model_names(const std::vector<isolation::Model>& models) {
  std::vector<std::string> names;
  names.reserve(models.size());
  for (const isolation::Model model : models) names.emplace_back(name_of(model));
  return names;
}

std::vector<std::string> undecided_models(const isolation::Checked& checked) {
  std::vector<std::string> names;
  for (const isolation::NamedModel& each : isolation::models)
    if (checked.verdict(each.model) == isolation::Verdict::unknown) names.emplace_back(each.name);
  return names;
}

std::vector<std::string> op_texts(const ReadTransactions& read, TransactionId id) {
  const isolation::Transaction& transaction = read.history.transactions[id];
  const isolation::Words words = read.words();
  std::vector<std::string> texts;
  for (OpId op = transaction.first; op < transaction.first + transaction.count; ++op) texts.push_back(words.op(op));
  return texts;
}

/// The lines of a dependency's two ends, and of the read that shows their order.
std::vector<std::uint32_t> lines_giving(const ReadTransactions& read, const Dependency& step) {
  if (step.from_op == isolation::none) {
    const ReadTransactions::Lines& later = read.lines[step.to];
    return {read.lines[step.from].end, later.call != 0 ? later.call : later.end};
  }
  std::vector<std::uint32_t> lines{read.lines[step.from].ops, read.lines[step.to].ops};
  if (step.relation == isolation::Relation::ww && step.witness != isolation::none && step.witness != step.from_op)
    lines.push_back(read.lines[read.history.ops[step.witness].transaction].ops);
  return lines;
}

std::vector<std::string> explanation_lines(const ReadTransactions& read, const Anomaly& anomaly) {
  const isolation::Words words = read.words();
  std::vector<std::string> lines;
  const auto tell_some = [&](const auto& all, std::size_t most, std::string_view noun, const auto& line) {
    for (std::size_t i = 0; i < std::min(all.size(), most); ++i) lines.push_back(line(all[i]));
    if (all.size() > most)
      lines.push_back(fmt::format("and {} more {}; --json lists all of them", all.size() - most, noun));
  };
  tell_some(transactions_of(read.history, anomaly), steps_told, "transactions", [&](TransactionId id) {
    std::vector<std::string> ops = op_texts(read, id);
    if (ops.size() > ops_told) {
      ops.resize(ops_told);
      ops.emplace_back("...");
    }
    return fmt::format("{} ({}): {}", words.name(id), read.place_of(id), fmt::join(ops, ", "));
  });
  if (anomaly.cycles.empty()) lines.push_back(words.finding(anomaly));
  const bool has_cases = anomaly.kind == Anomaly::Kind::no_version_order;
  for (const isolation::Cycle& cycle : anomaly.cycles) {
    if (has_cases) lines.push_back(words.supposition(cycle) + ":");
    tell_some(cycle, steps_told, "steps", [&](const Dependency& step) {
      return fmt::format("{}{} -{}-> {}: {}; lines {}", has_cases ? "  " : "", words.name(step.from),
                         word_of(step.relation), words.name(step.to), words.reason(step),
                         fmt::join(lines_giving(read, step), ", "));
    });
  }
  if (has_cases && anomaly.count > anomaly.cycles.size())
    lines.push_back(fmt::format("and {} more cases", anomaly.count - anomaly.cycles.size()));
  if (!anomaly.shortest) lines.emplace_back("a shorter cycle may exist");
  if (anomaly.kind == Anomaly::Kind::garbage_read)
    lines.emplace_back("if the value was there before the history began, pass --initial VALUE or --initial-unknown");
  return lines;
}

trace::Json anomaly_json(const ReadTransactions& read, const Anomaly& anomaly, isolation::Model asked) {
  const isolation::Words words = read.words();
  trace::Json json{{"type", name_of(anomaly)},
                   {"breaks", name_of(anomaly.breaks)},
                   {"forbidden", implies(asked, anomaly.breaks)},
                   {"count", anomaly.count},
                   {"why", words.sentence(anomaly)}};
  for (const TransactionId id : transactions_of(read.history, anomaly)) {
    const isolation::Transaction& own = read.history.transactions[id];
    json["transactions"].push_back(
        {{"name", words.name(id)},
         {"process", own.process == isolation::none ? trace::Json() : trace::Json(read.processes[own.process])},
         {"outcome", name_of(own.outcome)},
         {"line", read.lines[id].ops},
         {"operations", op_texts(read, id)}});
  }
  for (const isolation::Cycle& cycle : anomaly.cycles) {
    trace::Json steps = trace::Json::array();
    for (const Dependency& step : cycle)
      steps.push_back({{"from", words.name(step.from)},
                       {"to", words.name(step.to)},
                       {"type", word_of(step.relation)},
                       {"why", words.reason(step)},
                       {"lines", lines_giving(read, step)}});
    json["cycles"].push_back(std::move(steps));
  }
  if (!anomaly.cycles.empty() && anomaly.kind != Anomaly::Kind::no_version_order) json["shortest"] = anomaly.shortest;
  return json;
}

std::string verdict_of(const CheckedTransactions& judged) {
  if (judged.verdict() == isolation::Verdict::unknown) return "unknown";
  return fmt::format("{}{}", judged.verdict() == isolation::Verdict::no ? "not " : "", name_of(judged.asked));
}

/// How many transactions have no known place in this order.
std::size_t unordered_count(const ReadTransactions& read, isolation::Order order) {
  if (order == isolation::Order::any) return 0;
  return static_cast<std::size_t>(
      order == isolation::Order::realtime
          ? std::ranges::count(read.lines, 0U, &ReadTransactions::Lines::call)
          : std::ranges::count(read.history.transactions, isolation::none, &isolation::Transaction::process));
}

/// A history that lacks the order which a model requires cannot violate that order, so a pass would not be earned.
void note_missing_order(ReadTransactions& read, isolation::Model asked) {
  const std::size_t unordered = unordered_count(read, asked.order);
  if (unordered == 0) return;
  const bool is_realtime = asked.order == isolation::Order::realtime;
  read.coverage.unchecked.push_back(
      fmt::format("the {} order of {} was not checked for {} of {}; record {}, or pass --isolation {}",
                  is_realtime ? "real-time" : "session", name_of(asked), grouped(unordered),
                  counted(read.lines.size(), "transaction"), is_realtime ? "invocations" : "processes",
                  name_of(isolation::Model{asked.level, isolation::Order::any})));
}

/// Of the models whose order the history records, the strongest that it satisfies.
std::vector<std::string> strongest_models(const CheckedTransactions& judged) {
  isolation::Checked shown;
  shown.verdicts = judged.checked.verdicts;
  for (std::size_t i = 0; i < isolation::models.size(); ++i)
    if (unordered_count(judged.read, isolation::models.at(i).model.order) > 0)
      shown.verdicts.at(i) = isolation::Verdict::unknown;
  return model_names(shown.strongest_held());
}

}  // namespace

CheckedTransactions check_transactions(std::string file, ReadTransactions read, isolation::Model asked,
                                       const isolation::Assumptions& assumptions) {
  note_missing_order(read, asked);
  try {
    isolation::Checked checked = isolation::check(read.history, assumptions);
    return {std::move(file), std::move(read), asked, std::move(checked)};
  } catch (const isolation::WrittenTwice& twice) {
    const auto line = [&](OpId op) { return read.lines[read.history.ops[op].transaction].ops; };
    throw BadInput(
        fmt::format("{}:{}:1: `{}` also appears on line {}: each value must be written to a key only once, so that a "
                    "read identifies its writer; use unique values",
                    file, line(twice.second), read.words().op(twice.second), line(twice.first)));
  }
}

std::string line_of(const CheckedTransactions& judged) {
  const ReadTransactions& read = judged.read;
  const std::string clients = read.processes.empty() ? "" : counted(read.processes.size(), "client") + ", ";
  return fmt::format("{}: {} ({}, {}, {}{})", judged.file, verdict_of(judged), read.workload(),
                     counted(read.history.transactions.size(), "transaction"), clients,
                     counted(read.keys.size(), "key"));
}

std::string details_of(const CheckedTransactions& judged, bool explains) {
  const isolation::Checked& checked = judged.checked;
  std::string text;
  const auto list = [&](std::string_view head, const std::vector<std::string>& names) {
    if (!names.empty()) text += fmt::format("  {}: {}\n", head, fmt::join(names, ", "));
  };
  if (const std::vector<std::string> strongest = strongest_models(judged);
      judged.asked != isolation::strict_serializable || strongest != model_names({judged.asked}))
    list("strongest models satisfied", strongest);
  list("weakest models violated", model_names(checked.weakest_broken()));
  list("undecided (no anomaly found, but the unobserved writes have too many possible orders to try)",
       undecided_models(checked));
  for (const std::string& remark : judged.read.remarks) text += fmt::format("  {}\n", visible(remark));
  std::vector<std::string> allowed;
  for (const Anomaly& anomaly : checked.anomalies) {
    if (!implies(judged.asked, anomaly.breaks)) {
      allowed.push_back(name_of(anomaly));
      continue;
    }
    const bool is_counted = anomaly.count > 1 && anomaly.cycles.empty();
    text += fmt::format("  {}{}: {}\n", name_of(anomaly),
                        is_counted ? fmt::format(", {} times", grouped(anomaly.count)) : "", meaning_of(anomaly.kind));
    if (!explains) continue;
    for (const std::string& line : explanation_lines(judged.read, anomaly)) text += "    " + visible(line) + "\n";
  }
  list(fmt::format("also found, but allowed by {}", name_of(judged.asked)), allowed);
  if (judged.verdict() != isolation::Verdict::yes) list("search incomplete", checked.given_up);
  return text;
}

trace::Json json_of(const CheckedTransactions& judged) {
  const ReadTransactions& read = judged.read;
  const bool is_known = judged.verdict() != isolation::Verdict::unknown;
  trace::Json json{{"file", judged.file},
                   {"format", read.format},
                   {"model", read.workload()},
                   {"isolation", name_of(judged.asked)},
                   {"transactions", read.history.transactions.size()},
                   {"operations", read.history.ops.size()},
                   {"processes", read.processes.size()},
                   {"objects", read.keys.size()},
                   {"verdict", verdict_of(judged)},
                   {"valid", is_known ? trace::Json(judged.verdict() == isolation::Verdict::yes) : trace::Json()},
                   {"holds", strongest_models(judged)},
                   {"not", model_names(judged.checked.weakest_broken())},
                   {"undecided", undecided_models(judged.checked)},
                   {"anomalies", trace::Json::array()},
                   {"given_up", judged.checked.given_up}};
  for (const Anomaly& anomaly : judged.checked.anomalies)
    json["anomalies"].push_back(anomaly_json(read, anomaly, judged.asked));
  if (!read.remarks.empty()) json["remarks"] = read.remarks;
  return json;
}

}  // namespace orrery::tools
