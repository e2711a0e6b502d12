// A lease lock with fencing tokens. A client can pause for longer than its lease, so the storage must reject a write
// with an older token than the newest that it has seen. The planted bug: the storage does not check.
#include <doctest/doctest.h>
#include <orrery/test.hpp>
using namespace std::chrono_literals;
using orrery::Node, orrery::Received, orrery::Task;

constexpr auto lease = 100ms;

struct Acquire {
  ORRERY_DESCRIBE(Acquire);
};
struct Grant {
  std::size_t token;
  ORRERY_DESCRIBE(Grant, token);
};
struct Write {
  std::size_t token;
  ORRERY_DESCRIBE(Write, token);
};
struct Expired {
  ORRERY_DESCRIBE(Expired);
};

struct LockServer {
  std::size_t token = 0;
  bool is_held = true;  // at boot, a lease from before the crash may still be valid
  ORRERY_DESCRIBE(LockServer, token, is_held);
  using Messages = orrery::Handles<Acquire, Expired>;

  void on_start(Node& node) {
    token = node.recovered<Grant>().size();
    node.set_timer(lease, Expired{});
  }
  void on(Node& node, const Received<Acquire>& request) {
    if (std::exchange(is_held, true)) return;
    node.append(Grant{++token});
    node.sync_before_sending();
    node.reply(request, Grant{token});
    node.set_timer(lease, Expired{});
  }
  void on(Node&, const Received<Expired>&) { is_held = false; }
};

Task<> storage(Node& node, bool bug) {
  std::size_t newest = 0;
  for (const Write& write : node.recovered<Write>()) newest = write.token;
  for (;;) {
    const auto write = co_await node.receive<Write>();
    if (write->token < newest && !bug) continue;
    newest = write->token;
    co_await node.persist(*write);
    node.observe(*write);
  }
}

Task<> client(Node& node) {
  for (;;) {
    const auto grant = co_await node.call<Grant>(node.id("lock"), Acquire{}, 50ms);
    if (grant) node.send(node.id("storage"), Write{grant->token});
  }
}

orrery::Test lock_test(bool bug) {
  orrery::Test test("lease lock");
  test.node("lock", LockServer{}).nodes("client", 2, client);
  test.node("storage", [bug](Node& node) { return storage(node, bug); });
  test.always("no stale write",
              [](Write write, std::size_t& newest) { return std::exchange(newest, write.token) <= write.token; });
  test.eventually("writes resume", 1s, [](Write) { return true; });
  return test;
}

TEST_CASE("fencing stops late writes") {
  CHECK(lock_test(false).fuzz());
  // The model checker looks only for deadlocks, so liveness is left to the fuzzer.
  CHECK(lock_test(false).dismiss("unchecked.liveness").explore({.timers = 2}));
}

TEST_CASE("a lease alone does not") {
  CHECK(lock_test(true).fuzz().violated == "no stale write");
  CHECK(lock_test(true).explore({.timers = 2}).violated == "no stale write");
}
