// Runs Debian's server packages in the bundled scenarios. tools/test unpacks the small ones; cases for other servers
// are skipped if they are not installed.
#include <string>

#include <doctest/doctest.h>

#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/intercept/printed.hpp"

namespace orrery::tools::programs_test::servers_test {
namespace {

void check_shipped(const std::string& target, bool twice = false) {
  const Ran ran = orrery({"run", "scenarios/programs/" + target, twice ? "--verify-determinism" : "-q"});
  CAPTURE(target);
  CAPTURE(ran.out);
  CAPTURE(ran.err);
  CHECK(ran.status == 0);
}

TEST_CASE("Redis behaves as documented" * tier::slow()) {
  NEEDS(need::seccomp());
  NEEDS(need::program("redis-server"));
  check_shipped("redis-forgets.json");
  check_shipped("redis-min-replicas.json");
  check_shipped("redis-power.json");
  check_shipped("redlock.json");
}

TEST_CASE("memcached behaves as documented") {
  NEEDS(need::seccomp());
  NEEDS(need::program("memcached"));
  check_shipped("memcached-forgets.json");
}

TEST_CASE("SQLite and rename() behave as documented in a power failure" * tier::slow()) {
  NEEDS(need::seccomp());
  check_shipped("sqlite-power.json");
  check_shipped("rename-without-sync.json");
}

TEST_CASE("etcd behaves as documented" * tier::slow()) {
  NEEDS(need::seccomp());
  NEEDS(need::program("etcd"));
  check_shipped("etcd-leader-parted.json");
  check_shipped("etcd-power.json");
}

TEST_CASE("a run of Redis is deterministic" * tier::slow()) {
  NEEDS(need::seccomp());
  NEEDS(need::mounts());
  NEEDS(need::program("redis-server"));
  check_shipped("redis-failover.json", true);
}

TEST_CASE("a run of nginx is deterministic" * tier::slow()) {
  NEEDS(need::seccomp());
  NEEDS(need::mounts());
  NEEDS(need::program("nginx"));
  check_shipped("nginx-backend-dies.json", true);
}

TEST_CASE("a run of etcd is deterministic" * tier::slow()) {
  NEEDS(need::seccomp());
  NEEDS(need::mounts());
  NEEDS(need::program("etcd"));
  check_shipped("etcd-leader-crash.json", true);
}

TEST_CASE("a run of ZooKeeper is deterministic" * tier::slow()) {
  NEEDS(need::seccomp());
  NEEDS(need::mounts());
  NEEDS(need::program("java"));
  NEEDS(need::file("/usr/share/java/zookeeper.jar"));
  NEEDS(need::file("/usr/lib/python3/dist-packages/kazoo"));
  check_shipped("zookeeper-lock.json#holder-stands-still", true);
}

}  // namespace
}  // namespace orrery::tools::programs_test::servers_test
