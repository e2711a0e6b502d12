// The end of a run's trace. A failure report needs no more, and a message storm must not exhaust memory.
#pragma once

#include <cstddef>
#include <deque>
#include <set>
#include <utility>
#include <vector>

#include "sim/trace/run_header.hpp"
#include "tools/render/events/run_model.hpp"

namespace orrery::tools {

class RecentRecords {
 public:
  void add(trace::TraceRecord record) {
    constexpr std::size_t records_max = 200'000;
    records_.push_back(std::move(record));
    if (records_.size() <= records_max) return;
    records_.pop_front();
    is_truncated_ = true;
  }

  [[nodiscard]] bool is_truncated() const { return is_truncated_; }
  [[nodiscard]] diagrams::Recording recording(const sim::Plan& plan) const {
    std::set<std::uint64_t> sent;
    std::vector<trace::TraceRecord> kept;  // without the ends of messages whose sending is no longer known
    for (const trace::TraceRecord& record : records_) {
      if (const auto* each = std::get_if<trace::Sent>(&record.what)) sent.insert(each->message);
      const auto* const delivered = std::get_if<trace::Delivered>(&record.what);
      const auto* const lost = std::get_if<trace::Lost>(&record.what);
      if ((delivered == nullptr || sent.contains(delivered->message)) &&
          (lost == nullptr || sent.contains(lost->message)))
        kept.push_back(record);
    }
    return diagrams::recording_of(
        {trace::header_of(plan, {.build = {}, .overrides = {}, .showing = showing_of(*plan.system)}),
         std::move(kept),
         {}});
  }

 private:
  std::deque<trace::TraceRecord> records_;
  bool is_truncated_ = false;
};

}  // namespace orrery::tools
