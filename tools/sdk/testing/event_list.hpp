// The steps of a run, one to a line, for the report of a test.
#pragma once

#include <string>
#include <vector>

#include "tools/engine/shrink/recent_records.hpp"

namespace orrery::tools {

class EventList {
 public:
  EventList(const sim::Plan& plan, const RecentRecords& records);

  [[nodiscard]] std::string text() const { return text_of(false); }
  /// Of a long run, only the end, and the key events with the steps that led to them.
  [[nodiscard]] std::string excerpt() const;

 private:
  struct Line {
    trace::TraceTime time;
    std::string sentence;
    bool is_in_excerpt;
  };
  [[nodiscard]] std::string text_of(bool is_excerpt) const;

  std::vector<Line> lines_;
  bool is_truncated_;
};

}  // namespace orrery::tools
