// The reference model as clients see it (thesis §6.3): the result of each request in the committed log, and what a
// client may do with an operation.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "algorithms/kv/shared_map.hpp"
#include "algorithms/kv/wire.hpp"
#include "algorithms/process/effect.hpp"
#include "algorithms/process/shared.hpp"
#include "algorithms/raft/messages.hpp"
#include "algorithms/raft/reference/rules.hpp"

namespace orrery::raft::reference {

/// The single history of a cluster: its committed entries, each executed once.
class History {
 public:
  struct Result {
    Message request;             ///< empty: the entry is not a request
    Message result;              ///< empty: its client has sent a later request
    LogIndex before{};           ///< the same client's request before it
    std::uint64_t sessions = 0;  ///< how many there are after it,
    std::uint64_t executed = 0;  ///< and how many commands have been executed
  };

  [[nodiscard]] LogIndex last_index() const { return {results_.size()}; }
  /// REQUIRES: 0 < index <= last_index().
  [[nodiscard]] const Result& at(LogIndex index) const { return results_[index.value - 1]; }
  /// The next entry is committed.
  void extend(const Entry& entry, std::uint32_t sessions_max);
  /// Whether some copy of the request up to `upto` had this result.
  [[nodiscard]] bool has_answer(const kv::Reply& reply, LogIndex upto) const;
  /// Whether its session has a later request up to `upto`: then nobody waits for this one.
  [[nodiscard]] bool supersedes(const kv::Request& request, LogIndex upto) const;

 private:
  struct Session {
    kv::SessionId id{};
    kv::Serial serial{};
    Message result;
    LogIndex used{};
  };
  Message carry_out(const kv::Request& request, std::uint32_t sessions_max);
  Message execute(const Message& command);
  template <class Fits>
  [[nodiscard]] bool any_of_session(kv::SessionId session, LogIndex upto, Fits fits) const;

  Chunked<Result> results_;
  std::vector<LogIndex> latest_;   // by client
  std::vector<Session> sessions_;  // by id
  std::uint64_t opened_ = 0;
  std::uint64_t executed_ = 0;
  kv::SharedMap pairs_;
};

struct Client {
  std::optional<kv::SessionId> session;  ///< known from its first request on
  std::optional<kv::SessionId> earlier;  ///< in which it began after its last start
  std::optional<bool> opening;           ///< it has to ask for a session first
  kv::Serial serial{};
  Message request;         ///< the outstanding request
  NodeId asked = no_node;  ///< the server contacted last
  bool roams = false;      ///< this operation is not bound to one server
  std::uint32_t redirections = 0;
};

/// What a client did in one step.
struct Deed {
  const Send* sent = nullptr;
  const kv::Request* request = nullptr;  ///< in it
  const Finish* finished = nullptr;
  bool sets_timer = false;
};

void on_start(Client& client);
[[nodiscard]] Ruling on_operation(Client& client, const Deed& deed);
[[nodiscard]] Ruling on_timer(Client& client, const Deed& deed, std::size_t servers);
/// `may_stray`: the client may contact a server other than the one that it believes is the leader.
[[nodiscard]] Ruling on_reply(Client& client, NodeId from, const kv::Reply& reply, const Deed& deed,
                              std::size_t servers, bool may_stray);

}  // namespace orrery::raft::reference
