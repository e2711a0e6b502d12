// An operation that is still open has an unknown outcome, so no completion can undo a violation.
#include "tools/check/growing_history.hpp"

#include <algorithm>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/history/explain.hpp"
#include "sim/history/explain_long.hpp"
#include "sim/history/frontier.hpp"
#include "tools/check/second_opinion.hpp"

namespace orrery::tools {
namespace {

/// Finds the first completion that no order explains. This takes one pass, while minimizing a counterexample takes
/// many.
history::Explanation first_contradiction(ReadHistory& read, const history::Part& part) {
  history::History& all = read.history;
  history::Frontier frontier(*read.model, read.model->initial(all.values, all.initial));
  std::vector<std::uint32_t> slots(part.operations.size());
  for (const auto& [position, event] : history::calls_and_returns(part.operations)) {
    history::Operation operation = part.operations[event / 2];
    operation.only_in = history::impossible;  // which means any state: later results must not count here
    std::uint32_t& slot = slots[event / 2];
    if (event % 2 == 0)
      slot = frontier.invoke(operation, all.values);
    else
      frontier.finish(slot, all.values);
    if (frontier.standing() != history::Verdict::no) continue;
    history::Explanation found;
    found.offending = part.indices[event / 2];
    found.why = fmt::format("{}{} could only have been {}", history::has_no_place(all, found),
                            all.keys[part.key].empty() ? "the object" : all.keys[part.key],
                            fmt::join(history::listed(frontier.states_tried(slot), *read.model, all), " or "));
    return found;
  }
  return history::explain(all, *read.model, part, [] { return true; });
}

/// Cites the offending operation, and the last write to its object that was acknowledged before it.
checkers::Anomaly anomaly_of(const history::History& all, const history::Explanation& found, bool is_certain) {
  const auto cited = [&](const history::Operation& each) {
    return checkers::Anomaly::Cited{checkers::process_label(all.processes[each.process]), each.invoked_at,
                                    each.ended_at};
  };
  const history::Operation& offending = all.operations[found.offending];
  checkers::Anomaly anomaly{"", cited(offending).process, found.why, 1, false, is_certain, {cited(offending)}};
  const auto write = std::find_if(all.operations.rbegin(), all.operations.rend(), [&](const history::Operation& each) {
    return each.key == offending.key && !history::only_reads(each.call) && each.outcome == Outcome::ok &&
           each.returned < offending.invoked;
  });
  if (write != all.operations.rend()) anomaly.operations.push_back(cited(*write));
  if (!all.keys[offending.key].empty()) anomaly.keys = {all.keys[offending.key]};
  return anomaly;
}

}  // namespace

void GrowingHistory::add(const std::string& lines, bool is_completion) {
  lines_ += lines;
  if (is_completion) has_completion_ = has_new_completion_ = true;
}

bool GrowingHistory::is_due(Duration now) const {
  constexpr std::uint64_t eager_work_max = 1'000'000;  // about 120 operations
  return has_new_completion_ && (work_ < eager_work_max || lines_.size() > checked_size_ + checked_size_ / 4 ||
                                 now > checked_at_ + checked_at_ / 4);
}

checkers::Report GrowingHistory::check(const PrintedEntries& reader, Duration now) {
  constexpr history::Limits interim{20'000, 20'000, 0};
  ReadHistory read = reader.read(lines_);
  const history::Checked checked = check_as_read(read, now == history::no_time ? history::Limits{} : interim);
  has_new_completion_ = false;
  checked_size_ = lines_.size();
  checked_at_ = std::max(checked_at_, now);
  work_ += lines_.size() + checked.configurations;

  checkers::Report result{.workload = {}, .coverage = read.coverage};
  if (checked.verdict == history::Verdict::unknown)
    result.undecided = "too many operations on one object are concurrent";
  if (has_completion_ && read.coverage.evidence.operations_succeeded == 0) result.undecided = "no operation succeeded";
  if (checked.verdict != history::Verdict::no) return result;
  const bool is_certain = open_question({}, read, checked.verdict, false).empty();
  if (!is_certain && std::ranges::count(read.unsure, Unsure::Why::foreign, &Unsure::why) == 0) {
    result.coverage.unchecked.emplace_back(
        R"(the verdict depends on whether a refused operation took effect; give it the type "fail" or "info")");
    return result;
  }
  if (!is_certain) result.coverage.unchecked.emplace_back("a read returned a value of a type that no client wrote");
  const history::Explanation found = first_contradiction(read, checked.parts[checked.wrong.front()]);
  result.anomalies.push_back(anomaly_of(read.history, found, is_certain));
  return result;
}

}  // namespace orrery::tools
