// Intervals of time that facts begin and end, as declared by a system: who believes it holds a lock, who really holds
// it, who waits, and who considers whom dead. Used by diagrams and the web page.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "sim/trace/record.hpp"

namespace orrery::trace {

struct Interval {
  std::size_t kind = 0;  ///< the index of its declaration
  std::size_t node = 0;  ///< whom it is about
  std::string of;        ///< its object, such as a lock; empty if there is only one
  TraceTime from = 0, to = 0;
  bool ended = false;      ///< else it lasts to the last record
  std::size_t by = 0;      ///< the node that reported its beginning
  std::string words;       ///< the label of the fact that began it; may be empty
  std::string last_words;  ///< and of the one that ended it
  std::uint64_t from_event = 0, to_event = std::numeric_limits<std::uint64_t>::max();
  std::string whom{};  ///< the name of `node`, or of a client that is no node, for which the reporting node then stands

  [[nodiscard]] bool holds_after(std::uint64_t event) const { return from_event <= event && event < to_event; }
};

/// Whether an actual state (not a belief) survives the crash of the node that reported it.
enum class Truth : std::uint8_t { outlives_crash, ends_with_crash };

/// An interval that begins again while it is open just continues. A crash ends all beliefs of a node.
class Intervals {
 public:
  Intervals(std::vector<TraceInterval> kinds, std::vector<TraceNode> nodes, Truth truth = Truth::outlives_crash);

  /// The next record of the run. O(kinds).
  void add(const TraceRecord& record);

  [[nodiscard]] const std::vector<TraceInterval>& kinds() const { return kinds_; }
  /// Ordered by start time. `to` is not set for intervals that are still open.
  [[nodiscard]] const std::vector<Interval>& so_far() const { return intervals_; }
  /// The same, once there are no more records.
  [[nodiscard]] std::vector<Interval> take();

 private:
  using Key = std::tuple<std::size_t, std::string, std::string, std::size_t>;  // kind, whom, of, reporting node

  void observe(std::size_t kind, const TraceRecord& record, const FactObserved& fact);
  /// Ends the open intervals for which `ends(interval)` is true.
  template <class Ends>
  void end_all(const TraceRecord& record, Ends ends);

  std::vector<TraceInterval> kinds_;
  std::vector<TraceNode> nodes_;
  Truth truth_;
  std::vector<Interval> intervals_;
  std::map<Key, std::size_t> open_;
  TraceTime end_ = 0;
};

}  // namespace orrery::trace
