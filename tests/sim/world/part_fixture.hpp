// What a World lends to its parts, for tests that run one part without a World. What the part reports becomes a log.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/world/node_table.hpp"
#include "sim/world/part_context.hpp"
#include "tests/support/story.hpp"

namespace orrery::sim {

/// The choices take their defaults.
struct PartFixture : PartListener {
  Duration now{};
  EventQueue queue;
  RandomChoices choices{std::make_shared<Quiet>(), false};
  std::vector<std::string> log;
  std::vector<Violation> violations;

  virtual ~PartFixture() = default;

  [[nodiscard]] PartContext context() { return {now, 1, queue, choices, *this}; }
  /// Advances the time to the first event, and takes it out of the queue.
  Event pop() {
    now = queue.top_at();
    return queue.pop();
  }
  /// What was reported since the last call.
  std::vector<std::string> take_log() { return std::exchange(log, {}); }
  /// The nodes of `setup`, all up.
  [[nodiscard]] NodeTable booted(const WorldSetup& setup) const {
    NodeTable nodes(setup);
    for (std::uint32_t i = 0; i < nodes.size(); ++i) nodes.write({i}).start(now, setup.make_process({i}));
    return nodes;
  }

  void on_send(const Packet& packet) override { log.push_back(fmt::format("send {}", packet.id.value)); }
  void on_inject(const Packet& packet) override { log.push_back(fmt::format("inject {}", packet.id.value)); }
  void on_duplicate(const Packet& copy, SendId original) override {
    log.push_back(fmt::format("{} copies {}", copy.id.value, original.value));
  }
  void on_loss(const Packet& packet, Loss why, bool at_receiver) override {
    log.push_back(fmt::format("lose {}: {}{}", packet.id.value, name_of(why), at_receiver ? ", on arrival" : ""));
  }
  void on_status(NodeId node, Status status, std::string_view why) override {
    log.push_back(fmt::format("n{} {}: {}", node.value, name_of(status), why));
  }
  void on_choice(NodeId node, const Site& site, std::uint32_t count, std::uint32_t value) override {
    log.push_back(fmt::format("n{} {}: {} of {}", node.value, site.name, value, count));
  }
  void on_violation(Violation violation) override { violations.push_back(std::move(violation)); }
};

}  // namespace orrery::sim
