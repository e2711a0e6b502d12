// What the digest of a run tells apart. The golden digests pin its exact value.
#include "sim/world/run_digest.hpp"

#include <algorithm>
#include <chrono>
#include <vector>

#include <doctest/doctest.h>

#include "tests/support/probe.hpp"

namespace orrery::sim::run_digest_test {
namespace {

using namespace std::chrono_literals;

Digest digest_with(const auto&... effects) {
  RunDigest digest;
  digest.add_event(1ms, {EventKind::timer}, 0, nullptr);
  (digest.add(effects), ...);
  return digest.value();
}

Message note(const char* text) { return Message::of(probe::Note{text}); }

TEST_CASE("run digest: effects differ by their kind, their values and their order") {
  const Send a_to_1{{1}, note("a"), {}};
  const Send a_to_2{{2}, note("a"), {}};
  const Send b_to_2{{2}, note("b"), {}};
  const std::vector<Digest> digests{
      digest_with(),
      digest_with(a_to_1),
      digest_with(a_to_2),
      digest_with(b_to_2),
      digest_with(a_to_1, a_to_2),
      digest_with(a_to_1, b_to_2),
      digest_with(a_to_2, a_to_1),
      digest_with(SetTimer{{1}, 1ms}),
      digest_with(SetTimer{{1}, 2ms}),
      digest_with(CancelTimer{{1}}),
      digest_with(Sync{{1}}),
      digest_with(Append{note("a"), {1}}),
      digest_with(Observe{note("a")}),
      digest_with(Halt{"a"}),
  };
  for (const Digest& digest : digests) CHECK(std::ranges::count(digests, digest) == 1);
}

TEST_CASE("run digest: a fault counts at once, and only in its own fork") {
  RunDigest digest;
  const Digest before = digest.value();
  RunDigest fork = digest;
  fork.add_fault(1ms, 1, {0});
  CHECK(fork.value() != before);
  CHECK(digest.value() == before);
}

}  // namespace
}  // namespace orrery::sim::run_digest_test
