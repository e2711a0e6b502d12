// A workload is checked whenever its history has grown by a quarter, after a final read, and at the end. A failing run
// thus stops soon after its cause, and all checks together cost about five times as much as the last.
#include "tools/intercept/checks/printed_history.hpp"

#include <algorithm>
#include <array>
#include <variant>

#include <fmt/format.h>

#include "algorithms/process/citing_checker.hpp"
#include "algorithms/process/ensure.hpp"

namespace orrery::programs {
namespace {

constexpr ClaimInfo workload_property(std::string_view name, std::string_view about) {
  return {name, ClaimKind::always, about, {}, "printed-workload"};
}

constexpr std::size_t plain_history_property = 0;
constexpr std::size_t history_checked_property = 1;
constexpr std::array history_infos{
    ClaimInfo{"programs.history", ClaimKind::always,
              "the history of operations that the programs print is linearizable"},
    workload_property("programs.history_checked",
                      "the printed history entries are well formed, and each checker reaches a verdict"),
    workload_property("programs.bank", "every read finds the same total, and no account is overdrawn"),
    workload_property("programs.counter", "every read lies between the acknowledged and the attempted additions"),
    workload_property("programs.list_append", "transactions satisfy the level in the option `isolation`"),
    workload_property("programs.lock", "no two clients hold a lock at once, and fencing tokens increase"),
    workload_property("programs.log", "no record of a log is lost, duplicated, reordered or skipped"),
    workload_property("programs.queue", "every acknowledged value comes out of a queue once, and no rejected one does"),
    workload_property("programs.register", "reads, writes and compare-and-set operations are linearizable"),
    workload_property("programs.set", "every read of a set contains all acknowledged elements, and no rejected one"),
    workload_property("programs.unique_ids", "no ID is generated twice"),
};

std::size_t property_of_workload(std::string_view workload) {
  if (workload.empty() || workload == "txn") return plain_history_property;
  std::string name = fmt::format("programs.{}", workload);
  std::ranges::replace(name, '-', '_');
  const auto found = std::ranges::find(history_infos, std::string_view(name), &ClaimInfo::name);
  ENSURE(found != history_infos.end());
  return static_cast<std::size_t>(found - history_infos.begin());
}

template <class Parse>
auto parse_checker_option(const char* name, const std::string& text, Parse parse) {
  try {
    return parse(text);
  } catch (const checkers::FormatError& error) {
    throw OptionError(name, error.what());
  }
}

class HistoryChecker final : public Judge, public CitingChecker {
 public:
  explicit HistoryChecker(std::shared_ptr<PrintedHistory> printed) : printed_(std::move(printed)) {}

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return history_infos; }
  [[nodiscard]] bool concerns(const Step& step) const override { return !step.effects.empty(); }
  void judge(const Step& step, Verdicts& verdicts) override {
    printed_->follow(step.node, step.now, step.effects, verdicts);
  }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<HistoryChecker>(*this); }
  void cite(std::string_view property, const WorldView&, ViolationCitations& cites) const override {
    printed_->cite(property, cites);
  }

 private:
  std::shared_ptr<PrintedHistory> printed_;
};

}  // namespace

std::span<const ClaimInfo> history_properties() { return history_infos; }

PrintedHistory::PrintedHistory(const Config& config, RunNotes& notes)
    : config_(config),
      notes_(notes),
      settings_{parse_checker_option("isolation", config.options.isolation, checkers::isolation_named),
                parse_checker_option("allow", config.options.allow, checkers::anomalies_named), false},
      entries_(*parse_checker_option("history", config.options.history, checkers::object_model_named)) {}

void PrintedHistory::follow(NodeId node, Duration now, std::span<const Effect> effects, Verdicts& verdicts) {
  if (is_ignored_.empty())
    for (const Verdicts::Mark& mark : verdicts.marks()) is_ignored_.push_back(mark.ignored);
  for (const Effect& effect : effects) {
    const auto* const observed = std::get_if<Observe>(&effect);
    const auto* const entry = observed == nullptr ? nullptr : observed->fact.as<Operated>();
    if (entry != nullptr && !has_gap_ && !violation_) take(node, now, *entry, verdicts);
    if (plain_.is_due(now)) review(plain_.check(entries_, now));
  }
  if (violation_) verdicts.check(violation_->claim, false, violation_->node, [&] { return violation_->evidence; });
}

void PrintedHistory::take(NodeId node, Duration now, const Operated& entry, Verdicts& verdicts) {
  const tools::PrintedEntries::Taken taken = entries_.take(entry.entry, now);
  const std::size_t property = taken.is_plain ? plain_history_property : history_checked_property;
  if (taken.is_plain && is_ignored_[property]) return;
  if (!taken.problem.empty()) {
    const std::string problem = fmt::format("{} printed an invalid history entry", config_.names[node.value]);
    has_gap_ = stance_on(suspicion(), config_.stances) == Stance::open;
    if (!has_gap_) notes_.warn(problem + ", which was skipped");
    if (has_gap_ || !is_ignored_[property])
      report(property, node, fmt::format("{}: {}. The line: {}", problem, taken.problem, excerpt_of(entry.entry, 300)),
             false);
    return;
  }
  nodes_[checkers::process_label(taken.process)] = node;
  ++verdicts.marks()[property].checks;
  if (taken.is_plain) return plain_.add(taken.lines, entry.type != "invoke");
  const std::string_view name = taken.workload->name;
  ++verdicts.marks()[property_of_workload(name)].checks;
  const std::vector<checkers::Op>& all = entries_.workloads().operations().at(name);
  if (all.size() > checked_at_[name] * 5 / 4 || (all.back().is_final && all.back().is_ok())) check_workload(name);
}

void PrintedHistory::check_workload(std::string_view name) {
  if (is_ignored_[property_of_workload(name)]) return;
  const std::vector<checkers::Op>& operations = entries_.workloads().operations().at(name);
  checked_at_[name] = operations.size();
  review(checkers::check(checkers::workload_named(name), operations, settings_));
}

void PrintedHistory::review(const checkers::Report& result) {
  const std::string name(result.workload);
  if (const checkers::Anomaly* const anomaly = result.violation()) {
    const NodeId node = nodes_.try_emplace(anomaly->process, no_node).first->second;
    if (report(property_of_workload(name), node, anomaly->text(), anomaly->is_certain)) {
      violation_->cites = citations_for(*anomaly);
      if (!name.empty()) notes_.blame(node, anomaly->name);
    }
  }
  if (violation_ || !settings_.is_complete) return;
  for (const std::string& each : result.coverage.unchecked) notes_.raise(doubts::history, no_node, each);
  for (const auto& [kind, succeeded, reason] : result.coverage.operations)
    notes_.count(sim::obligation_id(sim::topics::operation, kind), succeeded, sim::doubts::operation, reason);
  if (!result.caveat.empty() && !result.coverage.explains_caveat)
    notes_.warn(fmt::format("{}: {}", name, result.caveat));
  if (result.undecided.empty()) return;
  const std::string what = name.empty() ? "printed history" : "workload " + name;
  notes_.raise(is_ignored_[history_checked_property] ? doubts::history : doubts::unchecked_history, no_node,
               fmt::format("the {} could not be checked: {}", what, result.undecided));
}

ViolationCitations PrintedHistory::citations_for(const checkers::Anomaly& anomaly) const {
  ViolationCitations cites{.keys = anomaly.keys};
  for (const auto& [process, invoked, ended] : anomaly.operations) {
    const auto node = nodes_.find(process);
    if (node == nodes_.end() || node->second == no_node) continue;
    if (std::ranges::count(cites.nodes, node->second) == 0) cites.nodes.push_back(node->second);
    for (const Duration time : {invoked, ended})
      if (time != history::no_time) cites.times.push_back(time);
  }
  return cites;
}

void PrintedHistory::cite(std::string_view property, ViolationCitations& cites) const {
  if (violation_ && history_infos[violation_->claim].name == property) cites = violation_->cites;
}

const DoubtSpec& PrintedHistory::suspicion() const {
  return is_ignored_[history_checked_property] ? doubts::invalid_operation : doubts::unchecked_history;
}

bool PrintedHistory::report(std::size_t property, NodeId node, const std::string& reason, bool is_certain) {
  const bool is_fact = is_certain && entries_.workloads().split_object().empty();
  if (violation_ || !(is_fact || notes_.raise(suspicion(), node, reason))) return false;
  violation_ = {property, node, reason};
  return true;
}

std::optional<Phases::Overdue> PrintedHistory::conclude() {
  if (is_ignored_.empty()) return std::nullopt;
  settings_.is_complete = !has_gap_;
  review(plain_.check(entries_, history::no_time));
  const checkers::Recorder& workloads = entries_.workloads();
  for (const auto& [name, operations] : workloads.operations()) check_workload(name);
  if (!workloads.split_object().empty()) notes_.raise(doubts::history, no_node, workloads.split_object());
  if (!violation_) return std::nullopt;
  return Phases::Overdue{history_infos[violation_->claim].name, violation_->node, violation_->evidence};
}

std::unique_ptr<Judge> make_history_checker(std::shared_ptr<PrintedHistory> printed) {
  return std::make_unique<HistoryChecker>(std::move(printed));
}

}  // namespace orrery::programs
