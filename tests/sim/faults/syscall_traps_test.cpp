// Which instance a trap belongs to. tests/tools/intercept/syscall_faults_test.py sets traps on real programs.
#include "sim/faults/syscall_traps.hpp"

#include <cstdint>
#include <optional>

#include <doctest/doctest.h>

#include "tests/sim/faults/fault_fixture.hpp"

namespace orrery::sim::syscall_traps_test {
namespace {

struct TwoTraps : FaultFixture {
  SyscallTraps traps;

  TwoTraps() {
    for (std::uint32_t index = 0; index < 2; ++index) {
      Action& action = add(Verb::crash);
      action.machine.emplace().syscall = "fsync";
      traps.set(world, action, {index, {{{0}, {1}}}});
    }
  }
};

TEST_CASE_FIXTURE(TwoTraps, "syscall traps: only the first node that reaches a trap starts its fault") {
  const std::optional<FaultInstance> instance = traps.spring(world, 2, {1});
  REQUIRE(instance);
  CHECK(instance->action == 1);
  CHECK(!traps.spring(world, 2, {0}));
  CHECK(!traps.empty());
}

TEST_CASE_FIXTURE(TwoTraps, "syscall traps: a canceled trap starts nothing") {
  traps.cancel(world, 0);
  traps.cancel(world, 1);
  CHECK(traps.empty());
  CHECK(!traps.spring(world, 1, {0}));
}

}  // namespace
}  // namespace orrery::sim::syscall_traps_test
