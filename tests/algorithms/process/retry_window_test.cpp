// The budget of retries: what was not used is not saved for longer than ten seconds.
#include "algorithms/process/retry_window.hpp"

#include <chrono>

#include <doctest/doctest.h>

namespace process_retry_window_test {

using namespace orrery;
using std::chrono::milliseconds;
using std::chrono::seconds;

TEST_CASE("a client that was well for an hour has no more retries than the last ten seconds give") {
  RetryWindow window;
  const std::optional<Ratio> tenth = Ratio{100'000'000};
  Monotonic now{};
  for (int i = 0; i < 3600 * 10; ++i) {
    now += milliseconds(100);
    window.note_request(now);
  }
  int retries = 0;
  for (; window.allows(now, tenth) && retries < 1000; ++retries) window.note_retry(now);
  CHECK(retries == 9);  // the present second has just begun: 91 requests are in the window
  CHECK(window.slices.size() <= 10);

  now += seconds(10);
  CHECK_FALSE(window.allows(now, tenth));  // all forgotten, requests and retries
  for (int i = 0; i < 10; ++i) window.note_request(now);
  CHECK(window.allows(now, tenth));
  window.note_retry(now);
  CHECK_FALSE(window.allows(now, tenth));
}

TEST_CASE("without a budget any number of retries is allowed, and with one of nothing none") {
  RetryWindow window;
  CHECK(window.allows({}, std::nullopt));
  for (int i = 0; i < 10; ++i) window.note_request({});
  CHECK_FALSE(window.allows({}, Ratio{0}));
  CHECK(window.allows({}, Ratio{2'000'000'000}));
}

}  // namespace process_retry_window_test
