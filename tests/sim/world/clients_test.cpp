// The clients without a world: when a stream invokes, when it waits, and what is recorded.
#include "sim/world/clients.hpp"

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>

#include <doctest/doctest.h>

#include "tests/sim/world/part_fixture.hpp"

namespace orrery::sim::clients_test {
namespace {

using namespace std::chrono_literals;

/// One stream of the client n1. With default choices, an open slot is due at its beginning.
struct OneStream : PartFixture {
  explicit OneStream(bool closed = false) : setup(with_stream(closed)) { clients.start(context()); }

  static std::shared_ptr<WorldSetup> with_stream(bool closed) {
    std::shared_ptr<WorldSetup> made = probe::probes(1, 1);
    made->streams = {probe::asks({1}, 10ms, closed)};
    return made;
  }
  /// Processes the next arrival as the world does. Returns the id of the operation that begins, or 0.
  std::uint64_t arrive() {
    pop();
    const std::optional<Operation> operation = clients.begin_next(context(), client, 0);
    if (!operation) return 0;
    clients.schedule_next(context(), 0);
    return operation->id.value;
  }
  void finish(std::uint64_t id, Outcome outcome) { clients.finish(context(), client, {{id}, outcome, {}}); }

  std::shared_ptr<WorldSetup> setup;
  Node client = booted(*setup)[{1}];
  Clients clients{*setup};
};

TEST_CASE_FIXTURE(OneStream,
                  "clients: a slot waits for the operation before it, and its record shows when it was due") {
  CHECK(arrive() == 1);
  CHECK(arrive() == 0);
  CHECK(queue.empty());
  now = 25ms;
  CHECK(clients.backlog(client, 0, now) == 2);
  finish(1, Outcome::ok);
  CHECK(arrive() == 2);
  CHECK(clients.history()[1].due == 10ms);
  CHECK(clients.history()[1].invoked == 25ms);
  CHECK(clients.counts(0).invoked == 2);
  CHECK(clients.counts(0).ok == 1);
  CHECK(clients.counts(0).latency_max == 25ms);
}

TEST_CASE("clients: a closed stream waits for its think time after each operation") {
  OneStream test(true);
  CHECK(test.arrive() == 1);
  CHECK(test.queue.empty());
  test.now = 3ms;
  test.finish(1, Outcome::fail);
  CHECK(test.arrive() == 2);
  CHECK(test.now == 13ms);
}

TEST_CASE_FIXTURE(OneStream, "clients: the slots that pass while a client is down are skipped") {
  client.status = Status::crashed;
  CHECK(arrive() == 0);
  now = 35ms;
  CHECK(clients.backlog(client, 0, now) == 0);
  client.status = Status::up;
  clients.resume_streams(context(), client);
  CHECK(arrive() == 1);
  CHECK(now == 40ms);
}

TEST_CASE_FIXTURE(OneStream, "clients: a new pace replaces the stream's one arrival") {
  CHECK(arrive() == 1);
  finish(1, Outcome::ok);
  now = 1ms;
  clients.set_pace(context(), client, 0, 2ms);
  CHECK(queue.size() == 1);
  CHECK(arrive() == 2);
  CHECK(queue.top_at() == 3ms);
}

TEST_CASE_FIXTURE(OneStream, "clients: a scripted operation needs an idle client, and counts in no stream") {
  const auto begin = [&] { return clients.begin(context(), client, Message::of(probe::Note{"ask"}), {}, no_node); };
  const std::optional<Operation> operation = begin();
  REQUIRE(operation);
  CHECK(operation->scripted);
  CHECK(!begin());
  clients.count_retry(client, operation->id);
  finish(1, Outcome::ok);
  CHECK(clients.history()[0].retries == 1);
  CHECK(clients.counts(0).ok == 0);
}

}  // namespace
}  // namespace orrery::sim::clients_test
