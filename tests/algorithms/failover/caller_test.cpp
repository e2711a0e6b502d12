// Tests the failover client: which node it sends a request to, and when a call completes.
#include "algorithms/failover/protocol/caller.hpp"

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/kv/commands.hpp"
#include "tests/algorithms/failover/processes.hpp"

namespace failover_caller_test {

using namespace orrery;
using namespace orrery::failover;
using namespace orrery::failover::test;
using namespace std::chrono_literals;

namespace {

class Calling {
 public:
  explicit Calling(Reads reads = Reads::primary) {
    Options options;
    options.reads = reads;
    config_ = three_and_three(options);
    during([&](Context& context) { caller_.start(context, *config_); });
  }

  /// Returns the node that the request goes to.
  NodeId calls(Message command) {
    during([&](Context& context) { caller_.begin(context, *config_, {1, std::move(command), 10s}); });
    return std::get<Send>(effects_.back()).to;
  }
  /// Returns how the call has ended, if it has.
  std::optional<Outcome> is_answered(AnswerStatus status) {
    std::optional<Ended> ended;
    const Lane& lane = caller_.lanes.front();
    during([&](Context& context) {
      ended = caller_.take(context, *config_, n1, Answer{lane.session, lane.serial, status, {}, no_node, {1}});
    });
    return ended ? std::optional(ended->outcome) : std::nullopt;
  }
  /// Returns the node that the last request went to.
  NodeId waits(Duration time) {
    now_ += time;
    std::vector<std::uint64_t> again;
    during([&](Context& context) { CHECK(caller_.wake(context, *config_, again).empty()); });
    return caller_.lanes.front().asked;
  }
  void hears(const Announce& announce) {
    during([&](Context& context) { caller_.take(context, announce); });
  }
  /// Returns how long there was no primary for the caller.
  Duration hears_of(NodeId primary, Epoch epoch) {
    hears({0, epoch, primary});
    const auto* routed = std::get<Observe>(effects_.back()).fact.as<Routed>();
    REQUIRE(routed != nullptr);
    CHECK(routed->to == primary);
    return routed->took;
  }
  [[nodiscard]] std::uint32_t pending() const { return caller_.pending(); }

 private:
  template <class Handler>
  void during(const Handler& handler) {
    Context context(client, {now_, {}}, picker_, effects_, appended_);
    handler(context);
  }

  std::shared_ptr<const Config> config_;
  Caller caller_;
  LastPicker picker_;
  Effects effects_;
  Lsn appended_{};
  Monotonic now_{1s};
};

}  // namespace

TEST_CASE("a write goes to the primary; a read to any node, if any may answer it") {
  CHECK(Calling().calls(Message::of(kv::Put{"x", "1"})) == n1);
  CHECK(Calling().calls(Message::of(kv::Get{"x"})) == n1);
  CHECK(Calling(Reads::any).calls(Message::of(kv::Put{"x", "1"})) == n1);
  CHECK(Calling(Reads::any).calls(Message::of(kv::Get{"x"})) == n3);
}

TEST_CASE("a call that can no longer be executed completes exactly once") {
  for (const auto& [status, outcome] : {std::pair(AnswerStatus::superseded, Outcome::unknown),
                                        std::pair(AnswerStatus::unknown_command, Outcome::fail)}) {
    Calling caller;
    caller.calls(Message::of(kv::Put{"x", "1"}));
    CHECK(caller.is_answered(status) == outcome);
    CHECK(caller.pending() == 0);
    CHECK(caller.is_answered(status) == std::nullopt);
  }
}

TEST_CASE("a client reports how long it had no primary when it finds the next one") {
  Calling quiet;
  CHECK(quiet.hears_of(n2, {2}) == Duration(0));
  Calling waiting;
  waiting.calls(Message::of(kv::Put{"x", "1"}));
  waiting.waits(100ms);  // no answer by then
  waiting.waits(300ms);
  CHECK(waiting.hears_of(n2, {2}) == 300ms);
}

TEST_CASE("a client that gets no reply tries every node of the shard and returns to the known primary") {
  Calling caller;
  caller.calls(Message::of(kv::Put{"x", "1"}));
  const std::vector<NodeId> asked{caller.waits(100ms), caller.waits(100ms), caller.waits(100ms), caller.waits(100ms)};
  CHECK(asked == std::vector{n2, n3, n1, n2});
}

TEST_CASE("a late message from an older epoch does not redirect a client") {
  Calling caller;
  caller.hears({0, {3}, n2});
  caller.hears({0, {2}, n3});
  CHECK(caller.calls(Message::of(kv::Put{"x", "1"})) == n2);
}

}  // namespace failover_caller_test
