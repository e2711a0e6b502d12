// The steps of a failing run, one to a line, for the report of a test.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "sim/trace/record.hpp"
#include "sim/trace/turns.hpp"

namespace orrery::tools {

class EventList {
 public:
  explicit EventList(const trace::TraceHeader& header) : turns_(header) {}

  void add(const trace::TraceRecord& record);
  /// All steps, unless there are too many for anyone to read.
  [[nodiscard]] std::string text() const;
  /// Of a long run, only the end, and the first and last faults with the steps that lead to them.
  [[nodiscard]] std::string excerpt() const;

 private:
  struct InFlight {
    std::string label, from, to;
  };
  struct Line {
    trace::TraceTime time;
    std::string sentence;
    bool is_fault;
  };
  [[nodiscard]] std::string text_of(const std::vector<bool>& is_shown) const;
  /// Empty if the record is not listed.
  std::string sentence_of(const trace::TraceRecord& record);

  trace::Turns turns_;  // words for faults
  std::map<std::uint64_t, InFlight> in_flight_;
  std::set<std::string> booted_;
  std::deque<Line> lines_;
  std::uint64_t discarded_ = 0;  // before lines_
};

}  // namespace orrery::tools
