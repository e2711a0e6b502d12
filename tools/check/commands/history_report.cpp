// Formats the results of `orrery check` as text and as JSON, which hold the same facts. Indices are resolved to names
// and line numbers.
#include "tools/check/commands/history_report.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/plan/doubts.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/check/second_opinion.hpp"
#include "tools/engine/verdict/tally_json.hpp"

namespace orrery::tools {
namespace {

namespace etcd = history::etcd;
using history::Explanation;
using history::History;
using history::Verdict;
using history::WeakerVerdict;

void leave_open(Tally& tally, const std::string& reason) {
  tally.add_overall({.id = fmt::format("history:{}", tally.obligations.size() + 1),
                     .doubt = {"unchecked.history", DoubtKind::unfinished, reason}});
}

std::string lines_of(const history::Operation& operation) {
  if (operation.line == 0) return "assumed";
  if (operation.end_line == 0 || operation.end_line == operation.line) return fmt::format("line {}", operation.line);
  return fmt::format("lines {} to {}", operation.line, operation.end_line);
}

std::string operation_line(const History& history, std::uint32_t index) {
  const history::Operation& operation = history.operations[index];
  return fmt::format("{}  {}  ({})", history.processes[operation.process], text_of(history, operation),
                     lines_of(operation));
}

Json operation_json(const History& history, std::uint32_t index) {
  const history::Operation& operation = history.operations[index];
  Json item{{"process", history.processes[operation.process]},
            {"op", name_of(operation.call)},
            {"key", history.keys[operation.key]},
            {"outcome", name_of(operation.outcome)},
            {"text", text_of(history, operation)},
            {"line", operation.line}};
  if (operation.end_line != 0) item["end_line"] = operation.end_line;
  if (operation.invoked_at != history::no_time) item["invoked_ns"] = operation.invoked_at.count();
  if (operation.ended_at != history::no_time) item["ended_ns"] = operation.ended_at.count();
  return item;
}

Json window_json(const History& history, const std::vector<std::uint32_t>& operations) {
  Json list = Json::array();
  for (const std::uint32_t each : operations) list.push_back(operation_json(history, each));
  return list;
}

Json explanation_json(const History& history, const Explanation& explanation) {
  Json order = Json::array();
  for (const Explanation::Placed& each : explanation.order)
    order.push_back(Json{{"line", history.operations[each.operation].line}, {"state", each.state}});
  return {{"key", history.keys[explanation.key]},
          {"why", explanation.why},
          {"offending", operation_json(history, explanation.offending)},
          {"prefix_operations", explanation.prefix},
          {"left_out", explanation.left_out},
          {"minimal", explanation.minimal},
          {"complete", explanation.complete},
          {"before", explanation.before},
          {"operations", window_json(history, explanation.operations)},
          {"order", std::move(order)},
          {"states", explanation.states}};
}

std::string weaker_word(Verdict verdict) {
  return verdict == Verdict::yes ? "holds" : verdict == Verdict::no ? "broken" : "unknown";
}

Json weaker_json(const CheckedHistory& checked) {
  Json all = Json::object();
  for (const auto& [name, verdict] : checked.weaker) {
    Json item{{"verdict", weaker_word(verdict.verdict)}};
    if (!verdict.why.empty()) item["why"] = verdict.why;
    if (verdict.verdict == Verdict::no) {
      item["process"] = checked.read.history.processes[verdict.process];
      item["operations"] = window_json(checked.read.history, verdict.operations);
    }
    all[name] = std::move(item);
  }
  return all;
}

/// Excludes the synthetic operations that represent the initial state.
std::size_t operations_in(const ReadHistory& read) { return read.history.operations.size() - read.supposed; }
std::size_t clients_in(const ReadHistory& read) { return read.history.processes.size() - (read.supposed > 0 ? 1 : 0); }

Json request_json(const etcd::Record& record, std::uint32_t index, etcd::Key about) {
  const etcd::Request& request = record.requests[index];
  const bool is_answered = request.answer.kind != etcd::Answer::Kind::none;
  Json item{{"process", record.clients[request.client]},
            {"op", type_of(request)},
            {"key", about == history::nobody ? "" : record.keys[about]},
            {"outcome", is_answered ? "ok" : "unknown"},
            {"text", text_of(record, request, {about})},
            {"file", record.files[request.file]},
            {"line", request.line},
            {"end_line", request.end_line},
            {"invoked_ns", request.called.count()},
            {"ended_ns", request.returned.count()}};
  if (request.answer.revision != 0) item["revision"] = request.answer.revision;
  if (!request.answer.member.empty()) item["member"] = request.answer.member;
  return item;
}

Json finding_json(const etcd::Record& record, const etcd::Finding& finding) {
  Json operations = Json::array();
  for (const etcd::Finding::Shown& each : finding.shown)
    operations.push_back(request_json(record, each.request, finding.key));
  Json order = Json::array();
  for (const std::size_t each : finding.writers()) {
    const etcd::Request& request = record.requests[finding.shown[each].request];
    order.push_back(Json{{"file", record.files[request.file]},
                         {"line", request.line},
                         {"state", fmt::format("revision {}", finding.shown[each].made)}});
  }
  return {{"key", finding.key == history::nobody ? "" : record.keys[finding.key]},
          {"why", finding.why},
          {"offending", request_json(record, finding.offending, finding.key)},
          {"prefix_operations", record.requests.size()},
          {"left_out", record.requests.size() - finding.shown.size()},
          {"minimal", false},
          {"complete", finding.complete},
          {"before", Json::array()},
          {"operations", std::move(operations)},
          {"order", std::move(order)},
          {"states", Json::array()}};
}

Json etcd_json(const CheckedHistory& checked, const JudgedEtcd& judged) {
  Json item{{"file", checked.file},
            {"format", "etcd-robustness"},
            {"model", "etcd"},
            {"operations", judged.record.requests.size()},
            {"processes", judged.record.clients.size()},
            {"objects", 1},
            {"verdict", verdict_word(checked.verdict)},
            {"linearizable", checked.verdict == Verdict::unknown ? Json() : Json(checked.verdict == Verdict::yes)},
            {"initial", checked.read.initial_unknown ? "unknown" : "nil"},
            {"initial_assumed", !checked.read.initial_unknown},
            {"configurations", judged.judgement.steps}};
  if (!checked.read.remarks.empty()) item["remarks"] = checked.read.remarks;
  if (!checked.decides.empty()) item["decides"] = checked.decides;
  if (judged.judgement.finding) item["explanation"] = finding_json(judged.record, *judged.judgement.finding);
  item["timing"] = {{"wall_ns", checked.wall_ns}};
  return item;
}

std::string finding_text(const etcd::Record& record, const etcd::Finding& finding) {
  std::string text = fmt::format("  {}\n  relevant operations ({} out of {}; {}):\n", finding.why,
                                 counted(finding.shown.size(), "operation"), record.requests.size(), reach_of(finding));
  for (const etcd::Finding::Shown& each : finding.shown) {
    const etcd::Request& request = record.requests[each.request];
    text += fmt::format("  {} {}  {}  ({}{})\n", each.request == finding.offending ? ">" : " ",
                        record.clients[request.client], text_of(record, request, {finding.key}),
                        file_and_line(record, request),
                        request.answer.member.empty() ? "" : ", member " + visible(request.answer.member));
  }
  return text;
}

Json history_json(const CheckedHistory& checked) {
  if (checked.etcd) return etcd_json(checked, *checked.etcd);
  const History& history = checked.read.history;
  Json item{{"file", checked.file},
            {"format", checked.read.format},
            {"model", checked.read.model->name()},
            {"operations", operations_in(checked.read)},
            {"processes", clients_in(checked.read)},
            {"objects", history.keys.size()},
            {"verdict", verdict_word(checked.verdict)},
            {"linearizable", checked.verdict == Verdict::unknown ? Json() : Json(checked.verdict == Verdict::yes)},
            {"initial", checked.read.initial_unknown ? "unknown" : history.values.print(history.initial)},
            {"initial_assumed", !checked.read.tells_initial && !checked.read.initial_unknown},
            {"configurations", checked.configurations}};
  if (!checked.read.remarks.empty()) item["remarks"] = checked.read.remarks;
  if (!checked.decides.empty()) item["decides"] = checked.decides;
  if (!checked.undecided.empty()) item["undecided"] = checked.undecided;
  if (checked.explanation) item["explanation"] = explanation_json(history, *checked.explanation);
  if (!checked.weaker.empty()) item["weaker"] = weaker_json(checked);
  item["timing"] = {{"wall_ns", checked.wall_ns}};
  return item;
}

}  // namespace

std::string verdict_word(Verdict verdict) {
  return verdict == Verdict::yes ? "linearizable" : verdict == Verdict::no ? "not linearizable" : "unknown";
}

std::string line_of(const CheckedHistory& checked) {
  if (checked.etcd)
    return fmt::format("{}: {} (etcd, {}, {})", checked.file, verdict_word(checked.verdict),
                       counted(checked.etcd->record.requests.size(), "operation"),
                       counted(checked.etcd->record.clients.size(), "client"));
  const History& history = checked.read.history;
  std::string line =
      fmt::format("{}: {} ({}, {}, {}", checked.file, verdict_word(checked.verdict), checked.read.model->name(),
                  counted(operations_in(checked.read), "operation"), counted(clients_in(checked.read), "client"));
  if (history.keys.size() > 1) line += ", " + counted(history.keys.size(), "object");
  return line + ")";
}

std::string remarks_of(const CheckedHistory& checked) {
  std::string text;
  for (const std::string& each : checked.read.remarks) text += fmt::format("  {}\n", each);
  for (const std::string& each : checked.undecided)
    text += fmt::format("  gave up on object \"{}\": too many of its operations are concurrent{}\n", each,
                        checked.read.initial_unknown ? ", or it has too many possible initial values" : "");
  return text;
}

std::string explanation_of(const CheckedHistory& checked) {
  const History& history = checked.read.history;
  std::string text;
  for (const std::string& each : checked.decides) text += fmt::format("  {}\n", each);
  if (checked.etcd && checked.etcd->judgement.finding)
    text += finding_text(checked.etcd->record, *checked.etcd->judgement.finding);
  if (checked.explanation) {
    const Explanation& own = *checked.explanation;
    text += fmt::format("  {}\n", own.why);
    if (!own.before.empty())
      text +=
          fmt::format("  only the end of the history was analyzed; before line {} the object can only have held {}\n",
                      own.before_line, fmt::join(own.before, ", "));
    text += fmt::format("  relevant operations ({} out of {} up to this point; the others make no difference{}):\n",
                        counted(own.operations.size(), "operation"), own.prefix,
                        own.minimal    ? ""
                        : own.complete ? ", though checking some of them timed out"
                                       : ", though the time limit of --explain expired before all were tried");
    for (const std::uint32_t each : own.operations)
      text += fmt::format("  {} {}\n", each == own.offending ? ">" : " ", operation_line(history, each));
    if (!own.order.empty()) {
      text += "  a valid order up to that point:";
      for (const Explanation::Placed& each : own.order)
        text += fmt::format(" {} ({}) gives {};", name_of(history.operations[each.operation].call),
                            each.operation < checked.read.supposed
                                ? "initial value"
                                : fmt::format("line {}", history.operations[each.operation].line),
                            each.state);
      text.back() = '\n';
    }
    const std::string assumed = assumed_beginning(checked.read);
    if (checked.decides.empty() && !assumed.empty()) text += fmt::format("  {}\n", assumed);
  }
  return text;
}

std::string weaker_of(const CheckedHistory& checked) {
  std::string text;
  for (const auto& [name, verdict] : checked.weaker)
    text +=
        fmt::format("  {}: {}{}{}\n", name, weaker_word(verdict.verdict), verdict.why.empty() ? "" : ", ", verdict.why);
  return text;
}

Tally tally_of_history(const CheckedHistory& checked) {
  Tally tally;
  const auto add = [&](const HistoryCoverage& coverage) {
    tally.add_evidence(coverage.evidence);
    for (const std::string& each : coverage.unchecked) leave_open(tally, each);
    for (const auto& [kind, succeeded, reason] : coverage.operations)
      tally.add_overall({sim::obligation_id(sim::topics::operation, kind),
                         succeeded,
                         ObligationLevel::wanted,
                         {std::string(sim::doubts::operation.name), DoubtKind::unexercised, reason},
                         false,
                         std::string(sim::doubts::no_load.name)});
  };
  add(checked.read.coverage);
  if (checked.transactions) add(checked.transactions->read.coverage);
  if (checked.workloads) std::ranges::for_each(checked.workloads->reports, add, &checkers::Report::coverage);
  if (tally.evidence.operations_succeeded == 0)
    tally.add_doubt({std::string(sim::doubts::no_load.name), DoubtKind::no_evidence, "no operation succeeded"});
  if (checked.verdict == Verdict::unknown) leave_open(tally, "the checker reached no verdict");
  if (!checked.split_object.empty())
    leave_open(tally, checked.split_object);
  else if (checked.verdict == Verdict::no)
    tally.add_disproved("history", "the history violates its model");
  return tally;
}

Tally joined_tally(std::span<const CheckedHistory> histories, const std::vector<UnreadableHistory>& unreadable) {
  Tally all;
  for (std::size_t i = 0; i < histories.size(); ++i) {
    Tally own = histories[i].tally;
    for (auto& [id, obligation] : std::exchange(own.obligations, {})) {  // no history makes up for another
      if (histories.size() > 1 && !obligation.cause.empty())
        obligation.cause = fmt::format("{}:{}", obligation.cause, i + 1);
      own.obligations[histories.size() == 1 ? id : fmt::format("{}:{}", id, i + 1)] = obligation;
    }
    all.join(own);
  }
  for (const UnreadableHistory& each : unreadable) leave_open(all, each.why);
  return all;
}

Json check_report(const std::vector<CheckedHistory>& histories, const std::vector<UnreadableHistory>& unreadable) {
  Json results = Json::array();
  std::array<std::uint64_t, 3> counts{};
  std::array<std::uint64_t, 2> valid{};  // histories of transactions and workloads: valid, invalid
  std::uint64_t wall_ns = 0;
  for (const CheckedHistory& each : histories) {
    wall_ns += each.wall_ns;
    if (each.workloads) {
      results.push_back(each.workloads->json());
      results.back()["timing"] = {{"wall_ns", each.wall_ns}};
      ++(each.verdict != history::Verdict::unknown ? valid[static_cast<std::size_t>(each.verdict)] : counts[2]);
      continue;
    }
    if (each.transactions) {
      results.push_back(json_of(*each.transactions));
      results.back()["timing"] = {{"wall_ns", each.wall_ns}};
      const bool is_known = each.transactions->verdict() != isolation::Verdict::unknown;
      ++(is_known ? valid[static_cast<std::size_t>(each.transactions->verdict())] : counts[2]);
      continue;
    }
    results.push_back(history_json(each));
    ++counts[static_cast<std::size_t>(each.verdict)];
  }
  for (std::size_t i = 0; i < histories.size(); ++i) add_tally_json(histories[i].tally, results[i]["test"]);
  Json report{{"schema", "orrery.check/1"},
              {"build", build_name()},
              {"results", std::move(results)},
              {"summary",
               {{"histories", histories.size()},
                {"linearizable", counts[0]},
                {"not_linearizable", counts[1]},
                {"unknown", counts[2]},
                {"timing", {{"wall_ns", wall_ns}}}}}};
  if (valid[0] + valid[1] > 0) report["summary"].update({{"valid", valid[0]}, {"not_valid", valid[1]}});
  add_tally_json(joined_tally(histories, unreadable), report);
  if (unreadable.empty()) return report;
  for (const UnreadableHistory& each : unreadable)
    report["unreadable"].push_back(Json{{"file", each.file}, {"why", each.why}});
  report["summary"]["unreadable"] = unreadable.size();
  return report;
}

}  // namespace orrery::tools
