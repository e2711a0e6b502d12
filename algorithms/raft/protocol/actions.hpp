// What a rule can make its server do. Most rules only decide; a few prescribe a sequence of these actions.
#pragma once

#include <cstdint>
#include <utility>

#include "algorithms/raft/server.hpp"

namespace orrery::raft {

struct Actions {
  Server& server;
  Context& context;
  State& state = server.state;

  void append(Entry entry) const { server.append(context, std::move(entry)); }
  void truncate_from(LogIndex index) const { server.truncate_from(context, index); }
  void replicate_to_all() const { server.replicate_to_all(context); }
  void send_snapshot(std::uint32_t rank, bool heartbeat) const { server.send_snapshot(context, rank, heartbeat); }
  void step_down() const { server.step_down(context, state.term); }
};

}  // namespace orrery::raft
