// Invariants about one router: each write and each answer rests on replies that it has really received, and it neither
// drops an operation nor executes one twice.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "algorithms/store/invariants/steps/step_claims.hpp"
#include "algorithms/store/protocol/layout.hpp"
#include "algorithms/store/protocol/messages.hpp"

namespace orrery::store {

class RouterChecker {
 public:
  void on_step(const StoreStep& step);

 private:
  /// A replica to which a round was sent.
  struct Replica {
    NodeId node;
    std::uint64_t sent_in = 0;  ///< the event that last sent it the request
    std::optional<Incarnation> replied{};
    Version version{};  ///< that it has, by its first reply
  };
  struct OpenRound {
    std::uint64_t number = 0;
    Message request;       ///< a Read or a Write
    Monotonic deadline{};  ///< no client waits for it any longer
    std::vector<Replica> replicas{};
    Message newest{};  ///< the ReadReply with the highest version

    [[nodiscard]] bool is_write() const { return request.as<Write>() != nullptr; }
    [[nodiscard]] const std::string& key() const;
    /// What it writes, or the newest that it has read. REQUIRES: a replica has replied.
    [[nodiscard]] const Entry& entry() const;
  };
  /// The latest request of a session.
  struct Request {
    kv::SessionId session{};
    kv::Serial serial{};
    Message command{};
    Monotonic deadline{};
    bool is_answered = false;
  };
  struct VersionedPut {
    Version version{};
    Monotonic deadline{};
  };

  void on_start(const StoreStep& step);
  void follow_view(const StoreStep& step);
  /// Returns whether the request is new.
  bool on_ask(const StoreStep& step, const Ask& ask);
  /// Returns the number of the open round that the delivered message replies to, or 0.
  std::uint64_t on_reply(const StoreStep& step);
  /// Returns whether the request begins a round.
  bool on_request(const StoreStep& step, const Send& send, std::uint64_t number);
  void check_write(const StoreStep& step, const OpenRound* read, const Entry& entry);
  void check_answer(const StoreStep& step, const OpenRound* round, const Answer& answer);
  void check_retries(const StoreStep& step) const;

  [[nodiscard]] OpenRound* find_round(std::uint64_t number);
  /// Whether a majority of each configuration from `first` on has replied with at least this version.
  [[nodiscard]] bool has_majorities(const OpenRound& round, std::uint32_t first, Version least) const;

  Stamp stamp_{};
  std::shared_ptr<const Layout> layout_;
  std::vector<OpenRound> rounds_;
  std::vector<Request> requests_;
  std::map<std::uint64_t, VersionedPut> puts_;  ///< unanswered ones, by Version::operation
  Monotonic latest_deadline_{};
  Wall booted_{};
  std::uint64_t first_round_ = 0;  ///< of this boot
  std::uint64_t last_round_ = 0;
  std::uint64_t earlier_first_round_ = 0;  ///< of the last boot that had one
};

}  // namespace orrery::store
