// Invariants about the storage: it acknowledges a write when that is on disk, and rejects only stale ones.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <variant>

#include "algorithms/locking/invariants/steps/step_claims.hpp"
#include "algorithms/locking/protocol/messages.hpp"
#include "algorithms/process/cited_evidence.hpp"

namespace orrery::locking {

class StorageChecker {
 public:
  void on_step(const NodeStep& step, const StepSettings& /*settings*/) {
    if (step.kind == EventKind::start) {
      logged_.clear();
      durable_ = {};
    }
    if (step.kind == EventKind::durable) durable_ = step.inputs.durable;
    const auto* write = step.received<Write>();
    for (const Effect& effect : step.effects) {
      if (const auto* append = std::get_if<Append>(&effect); append != nullptr && write != nullptr)
        logged_.emplace(std::pair(step.from, write->round), append->lsn);
      const auto* send = std::get_if<Send>(&effect);
      const auto* reply = send == nullptr ? nullptr : send->message.as<WriteReply>();
      if (reply != nullptr && reply->accepted) check_logged(step, *send, reply->round);
    }
    if (step.kind == EventKind::durable) check_answered(step);
    if (write == nullptr) return;
    Token& highest = highest_[write->resource];
    step.check(StepClaim::fenced_only_if_stale, write->token < highest || !rejects(step), [&] {
      return cited(step.world, "{} rejects a write with token {}, although it has received no higher one",
                   CitedKey{write->resource}, write->token.value);
    });
    highest = std::max(highest, write->token);
  }

 private:
  static bool rejects(const Step& step) {
    return std::ranges::any_of(step.effects, [](const Effect& effect) {
      const auto* send = std::get_if<Send>(&effect);
      const auto* reply = send == nullptr ? nullptr : send->message.as<WriteReply>();
      return reply != nullptr && !reply->accepted;
    });
  }

  void check_logged(const NodeStep& step, const Send& send, std::uint64_t round) {
    const auto [first, end] = logged_.equal_range({send.to, round});
    step.check(StepClaim::acknowledged_is_kept, first != end && first->second <= std::max(durable_, send.after), [&] {
      return cited(step.world, "{} acknowledges a write of {} before it is on disk", step.node, send.to);
    });
    if (first != end) logged_.erase(first);
  }

  void check_answered(const NodeStep& step) const {
    const auto waiting = std::ranges::find_if(logged_, [this](const auto& each) { return each.second <= durable_; });
    step.check(StepClaim::stored_is_answered, waiting == logged_.end(), [&] {
      return cited(step.world, "{} does not acknowledge a write of {} that is on disk", step.node,
                   waiting->first.first);
    });
  }

  Lsn durable_{};  ///< as the disk has told it
  /// The record of each write that has not been acknowledged, by client and round. Copies are in the order of arrival.
  std::multimap<std::pair<NodeId, std::uint64_t>, Lsn> logged_;
  std::map<std::string, Token> highest_;  ///< that it has received in any boot, by resource
};

}  // namespace orrery::locking
