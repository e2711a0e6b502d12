// The conformance check for a node. The reference model's node receives the same events, and the real node's records
// and messages are compared with it. The implementation is in audit_node.cpp (epochs, authority, heartbeats),
// audit_node_log.cpp (log shipping, the in-sync set, handover) and audit_node_requests.cpp (requests and responses).
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "algorithms/failover/reference/audit.hpp"

namespace orrery::failover {

class NodeAudit {
 public:
  void judge(Audit& audit);

 private:
  /// A step's effects by kind. If there are several of one kind, the last is kept.
  struct Deeds {
    const EpochSeen* seen = nullptr;
    const DiskLabel* label = nullptr;
    const LogCut* cut = nullptr;
    const Send* beat = nullptr;
    const Send* reply = nullptr;
    const Send* proposal = nullptr;
    const Send* handed = nullptr;
    const Answer* answer = nullptr;
    std::uint32_t entries = 0;
    std::uint32_t beats = 0;
    std::uint32_t ships = 0;
    std::uint32_t proposals = 0;
    std::uint32_t answers = 0;
    std::uint32_t timers = 0;  ///< a bit for each timer that was set
    [[nodiscard]] bool sets(TimerId timer) const { return (timers >> timer.value & 1U) != 0; }
  };
  /// What the reference model requires for this event.
  struct Duties {
    bool leads = false;         ///< becomes primary
    bool logs = false;          ///< appends a write
    bool settles = false;       ///< recomputes its commit index
    bool ships = false;         ///< ships missing entries to all replicas
    NodeId ships_to = no_node;  ///< ships missing entries to this replica
    Index settled_before{};
  };
  /// For each replica: since when it has been missing the log up to `mark`.
  struct Lag {
    std::optional<Duration> since;
    Index mark{};
    bool unserved = false;  ///< this step must still ship entries to it
  };
  /// A requested handover. It ends on a timeout or on loss of authority; `sure` means that it has not ended.
  struct Yielding {
    HandOver order;
    NodeId coordinator = no_node;
    Duration since{};
    bool sure = false;
  };
  struct Asked {
    NodeId by = no_node;
    Message request;
  };
  /// A response that is due once the log is committed up to `index`.
  struct Owed {
    Asked asked;
    AnswerStatus status{};
    Message result{};
    Index index{};
    bool write = false;
  };

  // audit_node.cpp
  [[nodiscard]] static Deeds deeds_of(const Step& step);
  [[nodiscard]] static const Answer* answer_in(const Message& message) {
    const auto* outgoing = message.as<Outgoing>();
    return (outgoing != nullptr ? outgoing->answer : message).as<Answer>();
  }
  void replay(const Audit& audit);
  void boot(Audit& audit, const Deeds& deeds, Duties& duties);
  void hear(Audit& audit, Duties& duties);
  void lead(const Audit& audit, const ShardConfig& config, Duties& duties);
  void follow(const reference::News& news);
  void judge_epoch(Audit& audit, const Deeds& deeds, const EpochSeen& before);
  [[nodiscard]] Truth authority(const Audit& audit) const;
  [[nodiscard]] std::string_view why_no_authority(const Audit& audit) const;
  void judge_heartbeat(Audit& audit, const Deeds& deeds, Duties& duties);
  void judge_timers(Audit& audit, const Deeds& deeds, const Duties& duties);

  // audit_node_log.cpp
  void keep(const Message& record, Lsn lsn);
  void judge_entries(Audit& audit, std::span<const Entry> due, Rule rule);
  void judge_taking(Audit& audit, const Deeds& deeds, const Ship& ship);
  void hear_reply(const Audit& audit, const ShipReply& reply, Duties& duties);
  void judge_in_sync(Audit& audit, const Deeds& deeds);
  void judge_shipping(Audit& audit, const Duties& duties);
  void judge_hand_over(Audit& audit, const Deeds& deeds, const Duties& duties);

  // audit_node_requests.cpp
  [[nodiscard]] bool ends_service(const Audit& audit, const Deeds& deeds) const;
  [[nodiscard]] std::optional<Owed> take_request(Audit& audit, const Deeds& deeds, Duties& duties);
  [[nodiscard]] std::optional<Owed> serve(Audit& audit, const Deeds& deeds, const Asked& asked, Duties& duties);
  [[nodiscard]] const reference::Store& store();
  void judge_answers(Audit& audit, const Deeds& deeds, const std::optional<Owed>& at_once, Epoch epoch);
  void judge_answer(Audit& audit, const Send& send, const Owed& owed, bool waited, Epoch epoch);

  reference::Node node_;
  Shard shard_ = 0;
  Chunked<Lsn> lsns_;  ///< the LSN of each entry
  Cow<reference::Store> store_;
  Index applied_{};  ///< the last index applied to `store_`

  NodeBeat beat_;    ///< its last heartbeat
  Duration born_{};  ///< its last boot
  Lsn promotion_{};
  Truth caught_up_ = Truth::no;
  std::vector<Duration> confirmed_;  ///< as reference::lease_begin() takes it, in true time
  Duration lease_begin_ = Duration::min();
  Truth authority_ = Truth::no;  ///< in this step
  Duration round_{};             ///< when the log shipping timer was set

  std::vector<Lag> lags_;  ///< parallel to node_.replicas
  std::vector<NodeId> consents_;
  std::optional<Yielding> yielding_;
  std::vector<Asked> queue_;
  std::vector<Owed> owed_;
};

}  // namespace orrery::failover
