// The definition of recovery, on made-up records: four clients ask ten times a second each, for a minute.
#include "algorithms/process/recovery.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/process/digest.hpp"
#include "algorithms/process/lasting_drop.hpp"

namespace orrery::recovery_test {
namespace {

using namespace std::chrono_literals;
using RecoveryState = Recovery::State;

struct MadeUpRequest {
  Duration time;
  std::uint32_t client;
  bool is_write;
  bool is_to_first_server;
  std::uint64_t percentile;  ///< random, below 100
};
using FailsWhen = std::function<bool(const MadeUpRequest&)>;

constexpr RecoveryTerms usual_terms{.faults_began = 10s, .faults_ended = 15s, .now = 60s, .limit = 5s};

/// Every request fails from the start of the faults until a second after their end.
Recovery recovery_with(const FailsWhen& fails, const RecoveryTerms& terms = usual_terms, std::uint64_t seed = 1,
                       RequestResult failure = RequestResult::failed, Duration load_until = 60s) {
  ServiceRecord record;
  for (Duration time = 100ms; time <= std::min(terms.now, load_until); time += 100ms)
    for (std::uint32_t client = 0; client < 4; ++client) {
      const std::uint64_t random = mix(mix(seed, client), static_cast<std::uint64_t>(time.count()));
      const MadeUpRequest request{time, client, (random & 1U) != 0, (random & 2U) != 0, (random >> 8U) % 100};
      const bool is_in_outage = time > terms.faults_began && time < terms.faults_ended + 1s;
      record.add({{client},
                  "c" + std::to_string(client),
                  request.is_write ? "put" : "get",
                  request.is_to_first_server ? "n1" : "n2"},
                 time - 10ms, time,
                 is_in_outage     ? RequestResult::failed
                 : fails(request) ? failure
                                  : RequestResult::served);
    }
  return recovery_of(record, terms);
}

FailsWhen after_faults(const FailsWhen& fails) {
  return [=](const MadeUpRequest& each) { return each.time > 15s && fails(each); };
}
FailsWhen percent_of_requests(std::uint64_t percent) {
  return [=](const MadeUpRequest& each) { return each.percentile < percent; };
}

TEST_CASE("recovery: each kind of lasting damage is a drop") {
  const std::vector<FailsWhen> damages{
      percent_of_requests(100),
      percent_of_requests(50),
      percent_of_requests(25),
      [](const MadeUpRequest& each) { return each.client == 2; },
      [](const MadeUpRequest& each) { return each.is_to_first_server; },
      [](const MadeUpRequest& each) { return each.is_write; },
      [](const MadeUpRequest& each) { return each.is_write && each.client == 1 && each.percentile < 50; },
      [](const MadeUpRequest& each) { return each.time > 50s; },
      [](const MadeUpRequest& each) { return each.time / 4s % 2 == 1; }};  // it ends while it is up
  for (std::size_t i = 0; i < damages.size(); ++i)
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
      CAPTURE(i);
      CAPTURE(seed);
      CHECK(recovery_with(after_faults(damages[i]), usual_terms, seed).state == RecoveryState::dropped);
    }
}

TEST_CASE("recovery: failures that are as frequent as before the faults are no drop") {
  for (const std::uint64_t percent : {0U, 2U, 10U, 30U}) {
    int undecided = 0;
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
      const RecoveryState state = recovery_with(percent_of_requests(percent), usual_terms, seed).state;
      CHECK(state != RecoveryState::dropped);
      undecided += state == RecoveryState::recovered ? 0 : 1;
    }
    CAPTURE(percent);
    CHECK(undecided < 3);
  }
}

TEST_CASE("recovery: steady loss is allowed for, even without requests before the faults") {
  RecoveryTerms terms = usual_terms;
  terms.faults_began = 0s;
  CHECK(recovery_with(percent_of_requests(30), terms).state == RecoveryState::unclear);
  terms.loss = {50'000'000};
  CHECK(recovery_with(percent_of_requests(30), terms).state == RecoveryState::recovered);
  CHECK(recovery_with(percent_of_requests(100), terms).state == RecoveryState::dropped);
}

TEST_CASE("recovery: an incident that is over is no drop, and one that the run cuts short is undecided") {
  const auto from_until = [](Duration from, Duration until) {
    return recovery_with([=](const MadeUpRequest& each) { return each.time > from && each.time <= until; });
  };
  CHECK(from_until(30s, 33s).state == RecoveryState::recovered);
  CHECK(!from_until(30s, 33s).may_change);
  CHECK(from_until(57s, 60s).state == RecoveryState::unclear);
  CHECK(from_until(59'800ms, 60s).may_change);
}

TEST_CASE("recovery: a load that ends, or that fails without any fault, is undecided") {
  const Recovery ended = recovery_with(percent_of_requests(0), usual_terms, 1, RequestResult::failed, 12s);
  CHECK(ended.state == RecoveryState::too_few_samples);
  CHECK(ended.figures == "no client asked after 15s, when no further fault could come");
  CHECK(recovery_with(percent_of_requests(70)).state == RecoveryState::fails_anyway);
  CHECK(recovery_with(percent_of_requests(100)).state == RecoveryState::dropped);  // it has never worked
}

TEST_CASE("recovery: a client that stops at its first success after an outage has seen no damage") {
  ServiceRecord record;
  for (Duration time = 0s; time <= 18s; time += 100ms)
    record.add({{0}, "c"}, time, time, time > 10s && time < 18s ? RequestResult::failed : RequestResult::served);
  CHECK(recovery_of(record, usual_terms).state == RecoveryState::too_few_samples);
}

TEST_CASE("recovery: refusals are a drop only if nobody is served") {
  const auto state_with = [](const FailsWhen& refuses, RequestResult result) {
    return recovery_with(after_faults(refuses), usual_terms, 1, result).state;
  };
  CHECK(state_with(percent_of_requests(100), RequestResult::refused) == RecoveryState::dropped);
  CHECK(state_with(percent_of_requests(50), RequestResult::refused) == RecoveryState::starved);
  CHECK(state_with([](const MadeUpRequest& each) { return each.client == 0; }, RequestResult::contended) ==
        RecoveryState::starved);
  CHECK(recovery_with(percent_of_requests(80), usual_terms, 1, RequestResult::refused).state ==
        RecoveryState::recovered);
}

TEST_CASE("recovery: the retries of one wait for a lock count once") {
  // After the faults, every acquisition takes ten attempts. Before them, every `period`th takes two.
  const auto state_with = [](std::int64_t period) {
    ServiceRecord record;
    for (Duration time = 0s; time < 60s; time += 100ms) {
      const int refusals = time >= 15s ? 9 : time / 100ms % period == 1 ? 1 : 0;
      for (int attempt = 0; attempt <= refusals; ++attempt)
        record.add({{0}, "c"}, time + attempt * 5ms, time + attempt * 5ms,
                   attempt < refusals ? RequestResult::contended : RequestResult::served);
    }
    return recovery_of(record, usual_terms).state;
  };
  CHECK(state_with(2) == RecoveryState::recovered);
  CHECK(state_with(100) == RecoveryState::starved);
}

TEST_CASE("recovery: a drop is a violation only if a request fails after the time limit") {
  const auto state_if_next_request_is = [](RequestResult result) {
    ServiceRecord record;
    for (Duration time = 0s; time < 17s; time += 100ms)
      record.add({{0}, "c"}, time, time, time < 10s ? RequestResult::served : RequestResult::failed);
    record.add({{0}, "c"}, 60s, 60s, result);
    return recovery_of(record, usual_terms).state;
  };
  CHECK(state_if_next_request_is(RequestResult::waiting) == RecoveryState::unclear);
  CHECK(state_if_next_request_is(RequestResult::failed) == RecoveryState::dropped);
}

TEST_CASE("recovery: one request that hangs beyond the limit is a drop") {
  const auto state_if_asked_at = [](Duration time) {
    ServiceRecord record;
    for (Duration each = 0s; each < time; each += 100ms) record.add({{0}, "c"}, each, each, RequestResult::served);
    record.add({{0}, "c"}, time, 60s, RequestResult::waiting);
    return recovery_of(record, usual_terms).state;
  };
  CHECK(state_if_asked_at(54s) == RecoveryState::dropped);
  CHECK(state_if_asked_at(59s) == RecoveryState::recovered);
}

TEST_CASE("recovery: probabilities are those of the beta-binomial distribution") {
  // With a uniform belief every count is equally likely. The next is 1 / C(25, 5).
  CHECK(probability_of({9, 7}, {1, 1}) == doctest::Approx(0.3));
  CHECK(probability_of({5, 5}, {1, 20}) * 53'130 == doctest::Approx(1));
  CHECK(probability_of({100'000, 0}, {5000, 5000}) == doctest::Approx(1));
  CHECK(probability_of({100'000, 60'000}, {5000, 5000}) < 1e-11);
}

}  // namespace
}  // namespace orrery::recovery_test
