// The parts of replaying that a run on one machine cannot show.
#include <cpuid.h>
#include <doctest/doctest.h>

#include "tools/engine/fuzz/recheck.hpp"
#include "tools/intercept/linux/net/flows.hpp"
#include "tools/intercept/linux/proc/processor_model.hpp"

namespace orrery::programs::replay_models_test {

TEST_CASE("a processor with every feature is reported as x86-64-v3 with AES") {
  constexpr CpuidResult all{~0U, ~0U, ~0U, ~0U};
  CHECK(modeled_cpuid(1, 0, all)[2] ==
        (bit_SSE3 | bit_PCLMUL | bit_SSSE3 | bit_FMA | bit_CMPXCHG16B | bit_SSE4_1 | bit_SSE4_2 | bit_MOVBE |
         bit_POPCNT | bit_AES | bit_XSAVE | bit_OSXSAVE | bit_AVX | bit_F16C));
  CHECK((modeled_cpuid(7, 0, all) == CpuidResult{0, bit_BMI | bit_AVX2 | bit_BMI2, 0, 0}));
  CHECK((modeled_cpuid(7, 1, all) == CpuidResult{}));
  CHECK((modeled_cpuid(1, 0, {}) == CpuidResult{}));
}

TEST_CASE("retransmissions and other connections are other flows, whatever the connections' numbers are") {
  const auto data = [](Flows& flows, std::uint32_t number, std::uint64_t first) {
    return flows.flow_of(
        {0}, {1},
        Message::of(
            Segment{.kind = Segment::Kind::data, .number = number, .by_opener = true, .first = first, .bytes = "a"}));
  };
  Flows flows;
  const std::uint64_t flow = data(flows, 7, 0);
  CHECK(data(flows, 7, 0) != flow);
  CHECK(data(flows, 8, 0) != flow);
  CHECK(data(flows, 7, 1) == flow);
  Flows after_later_boot;
  CHECK(data(after_later_boot, 640, 0) == flow);
}

TEST_CASE("the seeds that confirm a fix are those of Fisher's exact test") {
  CHECK(tools::seeds_to_confirm_fix({1, 20}, 95) == 380);  // 20 / 400
  CHECK(tools::seeds_to_confirm_fix({3, 3}, 95) == 30);    // the minimum; 1 / C(6, 3) would do
  CHECK(tools::seeds_to_confirm_fix({5, 100}, 95) == 81);
  CHECK(tools::seeds_to_confirm_fix({1, 20}, 99) == 1980);
  CHECK(tools::seeds_to_confirm_fix({}, 95) == 299);  // 0.99^299 < 0.05
}

}  // namespace orrery::programs::replay_models_test
