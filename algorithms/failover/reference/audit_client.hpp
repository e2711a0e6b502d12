// The conformance check for a client. A call is identified by the message that starts it, and is completed by the
// matching response.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "algorithms/failover/reference/audit.hpp"

namespace orrery::failover {

class ClientAudit {
 public:
  void judge(Audit& audit);

 private:
  struct Call {
    Message request;          ///< kv::Request or TransferOrder
    std::uint64_t begun = 0;  ///< the event that started it
    Shard shard = 0;
    NodeId first = no_node;        ///< the first node contacted
    NodeId passed_over = no_node;  ///< the known primary, if not contacted: valid only with an explicit target
    bool roams = false;            ///< the operation has no explicit target
    bool redirected = false;       ///< since its last timer-driven retry
    bool sure = true;              ///< certainly in progress; we cannot see which call a timer has ended
  };
  using Calls = std::vector<Call>;

  void begin(Audit& audit, const Send& send);
  [[nodiscard]] Calls::iterator call_of(const Audit& audit);
  void learn(Shard shard, const reference::News& news, bool surely);
  void judge_end(Audit& audit, const Finish& finish, std::optional<Outcome> due, std::uint64_t begun);
  void judge_repeat(Audit& audit, const Send& send);

  Calls calls_;
  std::pair<std::uint64_t, OperationId> last_;  ///< the last call that a response completed: its start and its ID
  std::uint32_t under_way_ = 0;
  bool waits_ = false;                           ///< its timer is set
  std::vector<reference::News> routes_;          ///< by shard; no primary means that it is unknown
  std::map<kv::SessionId, kv::Serial> serials_;  ///< the last of each session, across restarts
};

}  // namespace orrery::failover
