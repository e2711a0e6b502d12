// Node ids and inputs for testing single failover processes without a simulated world.
#pragma once

#include <cstdint>
#include <memory>

#include "algorithms/failover/protocol/options.hpp"
#include "algorithms/process/choices.hpp"

namespace orrery::failover::test {

inline constexpr NodeId n1{0};
inline constexpr NodeId n2{1};
inline constexpr NodeId n3{2};
inline constexpr NodeId m1{3};
inline constexpr NodeId m2{4};
inline constexpr NodeId m3{5};
inline constexpr NodeId client{6};
inline constexpr NodeId f1{7};

class FirstPicker final : public Picker {
 public:
  std::uint32_t pick(const Site&, std::uint32_t) override { return 0; }
};
class LastPicker final : public Picker {
 public:
  std::uint32_t pick(const Site&, std::uint32_t count) override { return count - 1; }
};

/// One shard of three nodes, of which n1 is the first primary, three monitors, a client and a controller.
inline std::shared_ptr<const Config> three_and_three(const Options& options) {
  SystemSetup setup;
  setup.servers = {n1, n2, n3};
  setup.added["monitors"] = {m1, m2, m3};
  setup.added["controllers"] = {f1};
  setup.clients = {client};
  return make_config(options, {setup.servers, setup.added_called("monitors"), {f1}, setup.clients}, 0, setup);
}

}  // namespace orrery::failover::test
