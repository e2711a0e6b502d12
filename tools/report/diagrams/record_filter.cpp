// Whenever more has to be omitted, the records that were kept pass through the filter again.
#include "tools/report/diagrams/record_filter.hpp"

#include <utility>
#include <variant>
#include <vector>

namespace orrery::tools {

void RecordFilter::add(trace::TraceRecord record) {
  if (full_at_) return;
  if (trace_.records.size() >= limits_.records && !std::holds_alternative<trace::RunEnded>(record.what)) {
    full_at_ = record.time;
    trace_.records.push_back({record.event, record.time, {}, {}, trace::RunEnded{}});
    return;
  }
  const auto* const sent = std::get_if<trace::Sent>(&record.what);
  const std::size_t contents = sent == nullptr ? 0 : sent->body.text().size();
  content_bytes_ += contents;
  bytes_ += sizeof record + record.clock.size() * sizeof(std::uint64_t) + contents;
  if (const Omission now = needed(); now.clocks != omitting_.clocks || now.messages != omitting_.messages) {
    omitting_ = now;
    if (now.messages == Omission::Messages::all_but_load) sieve_.emplace(trace_.header, trace_.records);
    for (trace::TraceRecord& earlier : std::exchange(trace_.records, {})) keep(std::move(earlier));
  }
  keep(std::move(record));
}

Omission RecordFilter::needed() const {
  if (bytes_ <= limits_.memory) return {};
  if (limits_.omit.messages == Omission::Messages::all && content_bytes_ <= limits_.memory)
    return {.clocks = limits_.omit.clocks};
  return limits_.omit;
}

void RecordFilter::keep(trace::TraceRecord record) {
  if (omitting_.clocks) record.clock = std::vector<std::uint64_t>();
  if (sieve_)
    sieve_->add(record);
  else if (omitting_.is_of_quiet_periods())
    routine_.add(trace_, std::move(record));
  else if (omitting_.messages == Omission::Messages::none || !message_in(record))
    trace_.records.push_back(std::move(record));
}

Omission RecordFilter::omitted() const {
  if (omitting_.is_of_quiet_periods() && !routine_messages()) return {.clocks = omitting_.clocks};
  return omitting_;
}

}  // namespace orrery::tools
