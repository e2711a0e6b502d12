// What a rule or a mutant can make its server do. Most rules only decide; a few prescribe a sequence of these actions.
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
  void apply_committed() const { server.apply_committed(context); }
  void answer(const kv::Asker& client, kv::Status status) const { server.answer(context, client, status); }
  [[nodiscard]] bool replay(const Durable& durable, std::uint64_t count) const { return server.replay(durable, count); }
  void campaign() const { server.campaign(context, false); }
  void step_down(Term term) const { server.step_down(context, term); }
};

}  // namespace orrery::raft
