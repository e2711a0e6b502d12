// The source of random choices that a node's code sees during one event. The code names only the call site. This adds
// the rest of the address: the node, the true time and the repetition.
#pragma once

#include <cstdint>

#include "algorithms/process/choices.hpp"
#include "sim/world/node.hpp"
#include "sim/world/part_context.hpp"
#include "sim/world/world_setup.hpp"

namespace orrery::sim {

class NodePicker final : public Picker {
 public:
  /// All references must outlive the picker. During the first boot, NodeSetup::boot_choices applies.
  NodePicker(const PartContext& context, const WorldSetup& setup, const Node& node, bool is_first_boot = false)
      : context_(context), setup_(setup), node_(node), is_first_boot_(is_first_boot) {}

  std::uint32_t pick(const Site& site, std::uint32_t count) override;
  Duration pick_duration(const Site& site, DurationRange range) override;
  Duration pick_duration(const Site& site, const Spread& spread) override;
  std::uint32_t boot_number() override;

 private:
  const PartContext& context_;
  const WorldSetup& setup_;
  const Node& node_;
  bool is_first_boot_;
};

}  // namespace orrery::sim
