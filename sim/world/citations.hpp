// Completes the citations of a violation. Finding them can be slow, so only the observers that need them ask.
#pragma once

#include <cstdint>
#include <string_view>

#include "algorithms/process/citing_checker.hpp"
#include "algorithms/process/exploring.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

/// What the violation cites itself, and what each CitingChecker adds. Call it from Observer::on_violation().
[[nodiscard]] inline ViolationCitations citations_of(const World& world, const Violation& violation) {
  struct Collector final : Remembered {
    Collector(const World& in, const Violation& found) : view(in), property(found.claim), cites(found.cites) {}
    bool read(const Judge& checker) override {
      if (const auto* const citing = dynamic_cast<const CitingChecker*>(&checker)) citing->cite(property, view, cites);
      return true;
    }
    void note(std::uint64_t, NodeId, NodeId) override {}

    const WorldView& view;
    std::string_view property;
    ViolationCitations cites;
  } collector(world, violation);
  static_cast<void>(world.recall(collector));
  return collector.cites;
}

}  // namespace orrery::sim
