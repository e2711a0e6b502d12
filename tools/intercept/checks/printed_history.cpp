// A workload is checked whenever its history has grown by a quarter, after a final read, and at the end. A failing run
// thus stops soon after its cause, and all checks together cost about five times as much as the last.
#include "tools/intercept/checks/printed_history.hpp"

#include <algorithm>
#include <array>
#include <variant>

#include <fmt/format.h>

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
  if (workload == "txn") return plain_history_property;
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

class HistoryChecker final : public Judge {
 public:
  explicit HistoryChecker(std::shared_ptr<PrintedHistory> printed) : printed_(std::move(printed)) {}

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return history_infos; }
  [[nodiscard]] bool concerns(const Step& step) const override { return !step.effects.empty(); }
  void judge(const Step& step, Verdicts& verdicts) override { printed_->follow(step, verdicts); }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<HistoryChecker>(*this); }

 private:
  std::shared_ptr<PrintedHistory> printed_;
};

}  // namespace

std::span<const ClaimInfo> history_properties() { return history_infos; }

PrintedHistory::PrintedHistory(const Options& options, RunNotes& notes)
    : notes_(notes),
      settings_{parse_checker_option("isolation", options.isolation, checkers::isolation_named),
                parse_checker_option("allow", options.allow, checkers::anomalies_named), false},
      plain_(options.history) {}

void PrintedHistory::follow(const Step& step, Verdicts& verdicts) {
  if (is_ignored_.empty())
    for (const Verdicts::Mark& mark : verdicts.marks()) is_ignored_.push_back(mark.ignored);
  for (const Effect& effect : step.effects) {
    const auto* const observed = std::get_if<Observe>(&effect);
    if (observed == nullptr) continue;
    if (const auto* const entry = observed->fact.as<Operated>()) {
      nodes_[checkers::process_label(entry->process)] = step.node;
      if (!take_workload_entry(step, *entry, verdicts)) take_plain_entry(step, *entry, verdicts);
    }
  }
}

bool PrintedHistory::take_workload_entry(const Step& step, const Operated& entry, Verdicts& verdicts) {
  const std::string& line = entry.entry;
  try {
    if (entry.type == "unreadable") throw checkers::FormatError("expected one JSON object on the line");
    if (entry.process.empty() || entry.type.empty())
      throw checkers::FormatError(R"(expected the members "process" and "type")");
    const checkers::Workload* const workload = recorder_.take(line, step.now);
    if (workload == nullptr) return false;
    verdicts.check(history_checked_property, true, step.node, [] { return std::string(); });
    check_so_far(*workload, verdicts);
  } catch (const checkers::FormatError& error) {
    const std::string problem = fmt::format("{} printed an invalid history entry", step.world.name(step.node));
    notes_.warn(problem + ", which was skipped");
    verdicts.check(history_checked_property, false, step.node,
                   [&] { return fmt::format("{}: {}. The line: {}", problem, error.what(), excerpt_of(line, 300)); });
  }
  return true;
}

void PrintedHistory::take_plain_entry(const Step& step, const Operated& entry, Verdicts& verdicts) {
  const std::string problem = plain_.take(entry, step.now);
  if (entry.type == "invoke")
    invoked_[entry.process] = entry.op;
  else
    has_succeeded_[invoked_[entry.process]] |= entry.type == "ok";
  const bool is_violated = plain_.is_violated();
  verdicts.check(plain_history_property, problem.empty() && !is_violated, step.node, [&] {
    return is_violated ? plain_.evidence()
                       : fmt::format("{} printed an invalid history entry for {}: {}", step.world.name(step.node),
                                     entry.process, problem);
  });
}

void PrintedHistory::check_so_far(const checkers::Workload& workload, Verdicts& verdicts) {
  const std::size_t property = property_of_workload(workload.name);
  if (is_ignored_[property] || verdicts.broken()) return;
  const std::vector<checkers::Op>& operations = recorder_.operations().at(workload.name);
  std::size_t& checked_at = checked_at_[workload.name];
  const checkers::Op& last = operations.back();
  std::optional<Phases::Overdue> violation;
  if (operations.size() > checked_at + checked_at / 4 || (last.is_final && last.is_ok())) {
    checked_at = operations.size();
    const checkers::Report report = checkers::check(workload, operations, settings_);
    if (report.violation() != nullptr) violation = violation_of(property, *report.violation());
  }
  verdicts.check(property, !violation, violation ? violation->node : no_node, [&] { return violation->evidence; });
}

Phases::Overdue PrintedHistory::violation_of(std::size_t property, const checkers::Anomaly& anomaly) {
  const NodeId node = nodes_.try_emplace(anomaly.process, no_node).first->second;
  notes_.blame(node, anomaly.name);
  return {history_infos[property].name, node, anomaly.text()};
}

std::optional<Phases::Overdue> PrintedHistory::conclude() {
  if (is_ignored_.empty()) return std::nullopt;
  plain_.settle();
  const history::Verdict plain = is_ignored_[plain_history_property] ? history::Verdict::yes : plain_.verdict();
  if (plain == history::Verdict::no)
    return Phases::Overdue{history_infos[plain_history_property].name, no_node, plain_.evidence()};
  std::optional<Phases::Overdue> undecided;
  const auto give_up = [&](std::string problem) {
    if (is_ignored_[history_checked_property])
      notes_.warn(std::move(problem));
    else if (!undecided)
      undecided = Phases::Overdue{history_infos[history_checked_property].name, no_node, std::move(problem)};
  };
  if (plain == history::Verdict::unknown)
    give_up(
        "programs.history gave up on an object with too many concurrent operations; use --history and orrery check");
  if (!is_ignored_[plain_history_property] && !has_succeeded_.empty() &&
      std::ranges::none_of(has_succeeded_, [](const auto& each) { return each.second; }))
    give_up("the printed history could not be checked: no operation succeeded");
  for (const auto& [operation, has_succeeded] : has_succeeded_)
    if (!has_succeeded) notes_.warn(fmt::format("no {} of the printed history succeeded", checkers::brief(operation)));
  settings_.is_complete = true;
  for (const auto& [name, operations] : recorder_.operations()) {
    const std::size_t property = property_of_workload(name);
    if (is_ignored_[property]) continue;
    const checkers::Report report = checkers::check(checkers::workload_named(name), operations, settings_);
    if (report.violation() != nullptr) return violation_of(property, *report.violation());
    if (!report.caveat.empty()) notes_.warn(fmt::format("{}: {}", name, report.caveat));
    if (!report.undecided.empty())
      give_up(fmt::format("the workload {} could not be checked: {}", name, report.undecided));
  }
  return undecided;
}

std::unique_ptr<Judge> make_history_checker(std::shared_ptr<PrintedHistory> printed) {
  return std::make_unique<HistoryChecker>(std::move(printed));
}

}  // namespace orrery::programs
