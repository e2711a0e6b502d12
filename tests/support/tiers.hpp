// Marks the test cases that tools/test leaves out by default. tests/README.md says which tier a case belongs in.
//
//   TEST_CASE("etcd survives a power failure" * tier::slow()) {
#pragma once

#include <doctest/doctest.h>

namespace orrery::tier {

/// A quick case that needs a component besides diagrams, hashing and locking. CI runs it for every change.
inline doctest::test_suite components() { return {"components"}; }

/// A fixed input that takes seconds. CI runs it for every change.
inline doctest::test_suite slow() { return {"slow"}; }

/// A search or a long scenario. The CI stage `nightly` runs it.
inline doctest::test_suite nightly() { return {"nightly"}; }

}  // namespace orrery::tier
