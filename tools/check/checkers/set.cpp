// A missing element is stale if it appears later and lost if it does not. So the verdict waits for its appearance, for
// a final read or for the end of the history.
#include "tools/check/checkers/set.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "tools/check/checkers/checkers.hpp"

namespace orrery::checkers {
namespace {

using Fates = std::map<Json, ElementFate>;

void apply_read(const Op& read, Fates& fates) {
  for (const Json& element : read.result) {
    const auto found = fates.find(element);
    if (found == fates.end() || found->second.addition->invoked.order > read.ended.order) continue;
    found->second.last_present = &read;
    if (read.ended.order < found->second.known.order) found->second.known = read.ended;
  }
  for (auto& [element, fate] : fates) {
    if (fate.last_present == &read || fate.addition->invoked.order > read.ended.order) continue;
    fate.last_absent = &read;
    if (read.is_final) fate.last_final_absent = &read;
  }
}

void find_missing(const Json& element, const ElementFate& fate, const Settings& settings, Findings& findings) {
  const auto report = [&](const char* anomaly, const Op& read, std::string_view sequel) {
    findings.add(anomaly, read,
                 fmt::format("{} added {}, which was {} {}, but {} lacks it{}", fate.addition->process, brief(element),
                             fate.known.order == fate.addition->ended.order ? "acknowledged" : "seen", when(fate.known),
                             mention(read), sequel),
                 {fate.addition}, element);
  };
  if (fate.was_missed_by(fate.last_final_absent))
    report("lost", *fate.last_final_absent, "");
  else if (fate.is_lost() && settings.is_complete)
    report("lost", *fate.last_absent, ", and that is the last read");
  else if (fate.is_stable() && fate.was_missed_by(fate.last_absent))
    report("stale", *fate.last_absent, "; later reads contain it");
}

/// Reports each element once for each anomaly, however many reads contain it.
void find_surplus(const Ops& ops, const Fates& fates, Findings& findings) {
  std::map<std::string, std::set<Json>> reported;
  for (const Op* read : ops) {
    if (read->name != "read") continue;
    std::set<Json> seen;
    for (const Json& element : read->result) {
      const auto fate = fates.find(element);
      const auto report = [&](const char* anomaly, const std::string& problem) {
        if (reported[anomaly].insert(element).second)
          findings.add(anomaly, *read, fmt::format("{} contains {}{}", mention(*read), brief(element), problem),
                       fate == fates.end() ? Ops() : Ops{fate->second.addition}, element);
      };
      if (fate == fates.end() || fate->second.addition->invoked.order > read->ended.order)
        report("unexpected", ", which no client had added");
      else if (!fate->second.may_be_seen_by(*read))
        report("aborted", fmt::format(", although {} failed", mention(*fate->second.addition)));
      if (!seen.insert(element).second) report("duplicated", " twice");
    }
  }
}

}  // namespace

std::map<Json, ElementFate> element_fates(const Ops& ops) {
  Fates fates;
  for (const Op* op : ops) {
    if (op->name != "add") continue;
    ElementFate& fate = fates.try_emplace(op->value, ElementFate{op}).first->second;
    if (op->outcome != Outcome::fail && op->invoked.order < fate.attempted.order) fate.attempted = op->invoked;
    if (op->is_ok() && op->ended.order < fate.known.order) fate.known = op->ended;
  }
  for (const Op* op : ops)
    if (op->name == "read" && op->is_ok()) apply_read(*op, fates);
  return fates;
}

Findings check_set(const Ops& ops, const Settings& settings) {
  Findings findings;
  findings.undecided = "no read followed a successful add";
  const auto has_succeeded = [&](std::string_view name) {
    return std::ranges::any_of(ops, [&](const Op* op) { return op->name == name && op->is_ok(); });
  };
  findings.has_nothing_to_lose = has_succeeded("read") && !has_succeeded("add");
  const Fates fates = element_fates(ops);
  for (const auto& [element, fate] : fates) {
    find_missing(element, fate, settings, findings);
    if (fate.is_stable() || fate.is_lost())
      findings.undecided.clear();
    else if (fate.addition->is_ok())
      findings.caveat = "some elements were added after the last read began, so their loss would not be noticed";
  }
  find_surplus(ops, fates, findings);
  return findings;
}

}  // namespace orrery::checkers
