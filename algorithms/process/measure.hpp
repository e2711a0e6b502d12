// Measures: what a system wants its runs to be measured by, said once. The world counts and times; it knows neither
// the facts nor the roles by name.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/process/message.hpp"

namespace orrery {

/// One measure. Scenarios ask for it by name, and for `name.max`, `name.p99` ... over all runs.
struct MeasureSpec {
  enum class Kind : std::uint8_t {
    count,    ///< how many such facts a run had; with a field, how many for each server that the field names
    total,    ///< the field, a number, of all such facts together
    value,    ///< the field of each such fact, a number, a duration, a ratio, or the place of a word
    vacancy,  ///< how long nobody served in a role: from when the last one leaves it, pauses or is cut off, until one
              ///< serves again; with a fact, until the first such fact after that
    delay,    ///< from a node's crash until the first such fact about it (`subject`) while it is down
    spread,   ///< from the first such fact about a node, or since it went down, to each later one, until it boots again
    gap,      ///< from such a fact of one node about another (`subject`) to its next about the same, while both are up
    takeover,  ///< from when a node fails that has acquired what the field names, until the next such fact names it
  };
  /// Whether a fact counts, by how the node that it is about fares at that time.
  enum class Subject : std::uint8_t {
    any,
    well,       ///< only if it is up and not slow
    reachable,  ///< only if it is well, does not return errors, and is not partitioned from the node that reports it
    failed,     ///< for a delay, which then begins at a pause or a partition from most servers as well as at a crash
  };
  /// A type of fact, and the node that one is about. A fact about no_node does not count.
  struct Report {
    const Type* fact;
    NodeId (*subject)(const Message& fact);
  };
  /// The fact with which a node begins a time that a value measures. Each is open until the node next reports a value.
  struct Start {
    const Type* fact = nullptr;
    bool (*counts)(const Message& fact) = nullptr;  ///< null: every such fact does
    bool ends_with_operation = false;               ///< it is open for as long as that client's operation is instead
  };
  std::string name;   ///< family, dot, words
  std::string about;  ///< what it tells, in a few words
  Kind kind{};
  const Type* fact = nullptr;  ///< all but vacancy need it
  std::string field{};         ///< of the fact; total and value need it
  std::string role{};          ///< vacancy; of a delay: only the failure of a node in this role counts
  std::string subject{};       ///< the field that names the node it is about: of delay, spread, gap, a value over time
  Subject whose = Subject::any;
  /// delay, spread, gap: counted in so many of this option, a duration, one that has begun as a whole.
  std::string per{};
  std::string title{};            ///< for axes and legends, in a few words of plain English; empty: `about` will do
  std::vector<Report> reports{};  ///< count, delay: in place of `fact` and `subject`
  std::vector<const Type*> releases{};  ///< takeover: the facts that give up a hold; delay: those that retract a report
  Start start{};                        ///< value
};

/// The names of the three statistics of the record of service, which every system has, followed by `more`.
[[nodiscard]] inline std::vector<std::string> service_measures(const std::vector<std::string>& more = {}) {
  std::vector<std::string> names{"service.outage", "service.failed", "service.latency"};
  names.insert(names.end(), more.begin(), more.end());
  return names;
}

[[nodiscard]] inline MeasureSpec titled(std::string title, MeasureSpec measure) {
  measure.title = std::move(title);
  return measure;
}

/// Whether it is a duration, rather than a number.
[[nodiscard]] inline bool is_time(const MeasureSpec& measure) {
  using Kind = MeasureSpec::Kind;
  if (measure.kind == Kind::delay || measure.kind == Kind::spread || measure.kind == Kind::gap)
    return measure.per.empty();
  const Shape* field = measure.fact == nullptr ? nullptr : measure.fact->shape().find(measure.field);
  const bool of_time = field != nullptr && field->kind == Shape::Kind::duration;
  return measure.kind == Kind::vacancy || measure.kind == Kind::takeover || (measure.kind == Kind::value && of_time);
}

}  // namespace orrery
