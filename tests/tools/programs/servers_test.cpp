// Servers as Debian ships them, in the scenarios that ship with them here. tools/test unpacks the small ones; where
// others are not installed, their scenarios are left out.
#include <string>

#include <doctest/doctest.h>
#include <unistd.h>

#include "tests/tools/programs/can_run.hpp"
#include "tests/tools/programs/printed.hpp"

namespace orrery::tools::programs_test {
namespace {

void check_shipped(const std::string& target, bool twice = false) {
  const Ran ran = orrery({"run", "scenarios/programs/" + target, twice ? "--verify-determinism" : "-q"});
  if (ran.status == 2 && has(ran.err, "is not installed")) {
    MESSAGE(ran.err);
    return;
  }
  CAPTURE(target);
  CAPTURE(ran.out);
  CAPTURE(ran.err);
  CHECK(ran.status == 0);
}

TEST_CASE("servers that people run behave as their documentation says") {
  if (!can_run()) return;
  for (const char* scenario :
       {"redis-forgets.json", "redis-min-replicas.json", "redis-power.json", "redlock.json", "memcached-forgets.json",
        "sqlite-power.json", "rename-without-sync.json", "etcd-leader-parted.json", "etcd-power.json"})
    check_shipped(scenario);
}

TEST_CASE("their runs are the same when they are made again") {
  if (!can_run() || !has_mounts()) return;
  for (const char* scenario : {"redis-failover.json", "nginx-backend-dies.json", "etcd-leader-crash.json"})
    check_shipped(scenario, true);
  if (access("/usr/lib/python3/dist-packages/kazoo", F_OK) == 0)
    check_shipped("zookeeper-lock.json#holder-stands-still", true);
}

}  // namespace
}  // namespace orrery::tools::programs_test
