#include "sim/measure/outages.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <set>

namespace orrery::sim {
namespace {

/// The wait that overlaps the period most; null if none does.
const Wait* longest_within(const std::vector<Wait>& waits, Duration from, Duration until) {
  const Wait* longest = nullptr;
  Duration most{};
  for (auto wait = std::ranges::upper_bound(waits, from, {}, &Wait::end); wait != waits.end() && wait->begin < until;
       ++wait)
    if (const Duration overlap = std::min(wait->end, until) - std::max(wait->begin, from); overlap > most) {
      most = overlap;
      longest = &*wait;
    }
  return longest;
}

}  // namespace

std::vector<Wait> waits_of(std::vector<ServiceRecord::Request> requests, Duration end) {
  std::sort(requests.begin(), requests.end(), [](const auto& a, const auto& b) { return a.ended < b.ended; });
  // From here on, `asked` is the earliest among this request and all that end later.
  for (std::size_t i = requests.size(); i-- > 1;)
    requests[i - 1].asked = std::min(requests[i - 1].asked, requests[i].asked);
  std::vector<Wait> waits;
  Duration served = Duration::min();
  std::optional<Duration> begin;
  for (const ServiceRecord::Request& request : requests) {
    if (request.ended == served) continue;
    if (!begin) begin = std::max(served, request.asked);
    if (request.result != RequestResult::served) continue;
    served = request.ended;
    waits.push_back({*begin, served});
    begin.reset();
  }
  if (begin) waits.push_back({*begin, end, true});
  return waits;
}

Duration longest_comparable(const std::vector<Wait>& waits, const Chunked<Duration>& fault_starts) {
  const Duration last_fault = fault_starts.empty() ? Duration(0) : fault_starts.back();
  Duration working_since = Duration::max();
  std::vector<Duration> lengths;
  lengths.reserve(waits.size());
  for (const Wait& wait : waits) {
    if (wait.is_open) continue;
    lengths.push_back(wait.end - wait.begin);
    if (wait.begin >= last_fault) working_since = std::min(working_since, wait.end);
  }
  if (lengths.empty()) return {};
  const auto median = lengths.begin() + (std::ssize(lengths) - 1) / 2;
  std::ranges::nth_element(lengths, median);
  Duration longest = *median;
  for (const Wait& wait : waits)
    if (!wait.is_open && wait.begin >= working_since) longest = std::max(longest, wait.end - wait.begin);
  return longest;
}

Measurement outages_of(const std::vector<Wait>& waits, const Chunked<Duration>& fault_starts) {
  const auto start = [&](std::size_t i) { return i < fault_starts.size() ? fault_starts[i] : Duration::max(); };
  std::set<const Wait*> outages;  // in the order of `waits`
  for (std::size_t i = 0; i < fault_starts.size(); ++i) outages.insert(longest_within(waits, start(i), start(i + 1)));
  outages.insert(longest_within(waits, Duration(0), Duration::max()));
  outages.erase(nullptr);

  std::vector<Wait> ordinary;
  std::ranges::copy_if(waits, std::back_inserter(ordinary), [&](const Wait& wait) { return !outages.contains(&wait); });
  const std::int64_t comparable = longest_comparable(ordinary, fault_starts).count();
  if (!waits.empty() && waits.back().is_open && is_overdue((waits.back().end - waits.back().begin).count(), comparable))
    outages.insert(&waits.back());

  Measurement measurement{.kind = Measurement::Kind::stretches,
                          .unit = Unit::time,
                          .by_node = {},
                          .occurrences = {},
                          .comparable = comparable};
  for (const Wait* const wait : outages)
    measurement.occurrences.push_back({wait->begin, (wait->end - wait->begin).count(), no_node,
                                       wait->is_open ? SampleState::open : SampleState::ended});
  return measurement;
}

}  // namespace orrery::sim
