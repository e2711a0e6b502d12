// Outages, from requests whose times are in seconds.
#include "sim/measure/outages.hpp"

#include <initializer_list>

#include <doctest/doctest.h>

namespace orrery::sim::outages_test {
namespace {

using std::chrono::seconds;

ServiceRecord::Request served(int asked, int ended) {
  return {seconds(asked), seconds(ended), 0, RequestResult::served};
}
ServiceRecord::Request failed(int asked, int ended) {
  return {seconds(asked), seconds(ended), 0, RequestResult::failed};
}
Wait wait_from(int begin, int end) { return {seconds(begin), seconds(end)}; }

std::vector<std::int64_t> outages_in_seconds(const std::vector<Wait>& waits, std::initializer_list<int> faults) {
  Chunked<Duration> starts;
  for (const int start : faults) starts.push_back(seconds(start));
  std::vector<std::int64_t> lengths = outages_of(waits, starts).samples({});
  for (std::int64_t& length : lengths) length /= Duration(seconds(1)).count();
  return lengths;
}

TEST_CASE("a wait goes on through failures, and does not include the time in which nobody asked") {
  CHECK(waits_of({served(20, 21), failed(10, 12), served(0, 1), failed(14, 16)}, seconds(99)) ==
        std::vector{wait_from(0, 1), wait_from(10, 21)});
}

TEST_CASE("a wait begins at a success if another request is in progress") {
  CHECK(waits_of({served(0, 9), served(2, 3)}, seconds(99)) == std::vector{wait_from(0, 3), wait_from(3, 9)});
}

TEST_CASE("a wait without a success lasts until the end") {
  CHECK(waits_of({served(0, 1), failed(5, 6)}, seconds(30)) ==
        std::vector{wait_from(0, 1), Wait{seconds(5), seconds(30), true}});
}

TEST_CASE("each fault has one outage, even if the next fault's is longer and begins just before that") {
  const std::vector waits{wait_from(1, 2), wait_from(10, 13), wait_from(15, 16), wait_from(19, 27), wait_from(28, 29)};
  CHECK(outages_in_seconds(waits, {10, 20}) == std::vector<std::int64_t>{3, 8});
}

TEST_CASE("an outage counts once, however many faults start during it") {
  CHECK(outages_in_seconds({wait_from(10, 20), wait_from(21, 22)}, {10, 10, 14}) == std::vector<std::int64_t>{10});
}

TEST_CASE("the longest wait of a run is an outage, even if no fault explains it") {
  const std::vector waits{wait_from(1, 8), wait_from(10, 12)};
  CHECK(outages_in_seconds(waits, {}) == std::vector<std::int64_t>{7});
  CHECK(outages_in_seconds(waits, {10}) == std::vector<std::int64_t>{7, 2});
}

}  // namespace
}  // namespace orrery::sim::outages_test
