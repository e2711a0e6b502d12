// Input for doctest_runner_test.py: one case for each way in which a case can end. Most of them fail on purpose.
#include <csignal>
#include <cstdint>
#include <cstdlib>

#include <doctest/doctest.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/support/needs.hpp"
#include "tests/support/pins.hpp"
#include "tests/support/tiers.hpp"

namespace orrery::runner_fixture {

TEST_CASE("passes") {
  NEEDS(need::program("sh"));
  NEEDS(need::file("/"));
  NEEDS(need::library("libx-dev", "0.15.2", "0.15"));
  CHECK(getpid() > 0);
}

TEST_CASE("lacks a program") {
  NEEDS(need::program("no-such-program"));
  FAIL("must not run");
}

TEST_CASE("lacks two things after a check") {
  CHECK(getpid() > 0);
  CHECK_FALSE(need::is_met(need::library("libx-dev", "0.150.0", "0.15")));
  NEEDS(need::library("liby-dev", ""));
}

TEST_CASE("fails and then skips") {
  CHECK(getpid() < 0);
  NEEDS(need::file("/no/such/file"));
}

TEST_CASE("asserts nothing") {}

TEST_CASE("aborts") { std::abort(); }

TEST_CASE("exits with 0") { _exit(0); }

TEST_CASE("hangs") {
  NEEDS(need::variable("FIXTURE_HANGS"));
  while (true) pause();
}

TEST_CASE("needs seccomp") {
  NEEDS(need::seccomp());
  CHECK(getpid() > 0);
}

TEST_CASE("needs mounts") {
  NEEDS(need::mounts());
  CHECK(getpid() > 0);
}

TEST_CASE("passes although its child dies") {
  const pid_t child = fork();
  if (child == 0) _exit(std::raise(SIGTERM));
  CHECK(waitpid(child, nullptr, 0) == child);
}

TEST_CASE("tiered: slow and aborts" * tier::slow()) { std::abort(); }

TEST_CASE("tiered: quick") { CHECK(getpid() > 0); }

TEST_CASE("tiered: components" * tier::components()) { CHECK(getpid() > 0); }

TEST_CASE("tiered: nightly" * tier::nightly()) { CHECK(getpid() > 0); }

TEST_CASE("tiered: slow" * tier::slow()) { CHECK(getpid() > 0); }

TEST_CASE("searches for a multiple of 3") {
  CHECK(pins::find_seed("multiple", 6, [](std::uint64_t seed) {
    MESSAGE("tried ", seed);
    return seed % 3 == 0;
  }));
}

TEST_CASE("searches in vain") {
  CHECK(pins::find_seed("multiple", 6, [](std::uint64_t seed) { return seed == 9; }));
}

}  // namespace orrery::runner_fixture
