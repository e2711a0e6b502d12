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
  void replicate(std::uint32_t rank, bool heartbeat = false) const {
    Server::Batch batch;
    server.replicate(context, rank, batch, heartbeat);
  }
  void reject(NodeId leader, const AppendEntries& request) const { context.send(leader, server.rejection_of(request)); }
  void apply_committed() const { server.apply_committed(context); }
  void answer(const kv::Asker& client, kv::Status status) const { server.answer(context, client, status); }
  void propose(Configuration configuration) const { server.propose(context, std::move(configuration)); }
  [[nodiscard]] bool replay(const Durable& durable, std::uint64_t count) const { return server.replay(durable, count); }
  void draw_election_timeout() const { server.draw_election_timeout(context); }
  void reset_election_timer() const { server.reset_election_timer(context); }
  void step_down(Term term) const { server.step_down(context, term); }
  void step_down_if_newer_term(Term term) const { server.step_down_if_newer_term(context, term); }
};

}  // namespace orrery::raft
