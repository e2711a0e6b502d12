// The steps of a failing run, one to a line, for the report of a test.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>

#include "sim/trace/record.hpp"
#include "sim/trace/turns.hpp"

namespace orrery::tools {

class EventList {
 public:
  explicit EventList(const trace::TraceHeader& header) : turns_(header) {}

  void add(const trace::TraceRecord& record);
  /// Of a long run, only the end and the last faults before it.
  [[nodiscard]] std::string text() const;

 private:
  struct InFlight {
    std::string label, from, to;
  };
  struct Line {
    trace::TraceTime time;
    std::string sentence;
    bool is_fault;
  };
  [[nodiscard]] static std::string text_of(const std::deque<Line>& lines);
  /// Empty if the record is not listed.
  std::string sentence_of(const trace::TraceRecord& record);

  trace::Turns turns_;  // words for faults
  std::map<std::uint64_t, InFlight> in_flight_;
  std::set<std::string> booted_;
  std::deque<Line> earlier_faults_;
  std::deque<Line> lines_;
  std::uint64_t omitted_ = 0;
};

}  // namespace orrery::tools
