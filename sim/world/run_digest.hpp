// The digest of a run: a rolling hash of its events, their effects, the observable states that they change, and its
// faults. Two runs with equal digests are the same run. tests/golden/digests.txt pins every byte that is written here.
#pragma once

#include <cstddef>
#include <cstdint>

#include "algorithms/process/codec.hpp"
#include "algorithms/process/digest.hpp"
#include "algorithms/process/effect.hpp"
#include "algorithms/process/face.hpp"
#include "sim/world/event.hpp"

namespace orrery::sim {

class RunDigest {
 public:
  /// `new_face` is the node's observable state if the event has changed it, and else null.
  void add_event(Duration now, const Event& event, std::size_t effect_count, const FaceBox* new_face) {
    const std::uint64_t kind_and_nodes = static_cast<std::uint64_t>(event.kind) << 56U |
                                         std::uint64_t{event.node.value} << 28U | (event.from.value & 0x0fff'ffffU);
    const auto outcome = static_cast<std::uint32_t>(effect_count << 1U | (new_face != nullptr ? 1U : 0U));
    // The argument of a delivery stands for its message, which was added when it was sent.
    add_numbers(now, kind_and_nodes, event.argument, outcome);
    if (new_face != nullptr) new_face->digest(sink_);
    last_sent_ = nullptr;
  }

  // The effects of that event. AskAgain is left out, because what the client sends again is an effect of its own.
  /// REQUIRES: the sends that were added since add_event() still exist.
  void add(const Send& send) {
    const bool is_repeated = last_sent_ != nullptr && *last_sent_ == send.message;  // a broadcast is hashed once
    last_sent_ = &send.message;
    add_numbers(tag<Send>, send.to, send.after, is_repeated);
    if (!is_repeated) add_message(send.message);
  }
  void add(const SetTimer& set) { add_numbers(tag<SetTimer>, set.timer.value, set.after); }
  void add(const CancelTimer& cancel) { add_numbers(tag<CancelTimer>, cancel.timer.value); }
  void add(const Append& append) {
    add_numbers(tag<Append>);
    add_message(append.record);
  }
  void add(const Sync& sync) { add_numbers(tag<Sync>, sync.upto); }
  void add(const Checkpoint& checkpoint) { add_numbers(tag<Checkpoint>, checkpoint.upto, checkpoint.state.hash()); }
  void add(const Observe& observe) {
    add_numbers(tag<Observe>);
    add_message(observe.fact);
  }
  void add(const Finish& finish) {
    add_numbers(tag<Finish>, finish.operation, finish.outcome);
    add_message(finish.result);
  }
  void add(const Halt& halt) { add_numbers(tag<Halt>, name_hash(halt.reason)); }

  /// Two runs differ as soon as one has a fault, even if that has had no effect yet.
  void add_fault(Duration now, std::uint64_t what, NodeId node) { add_numbers(now, what, node); }
  void add_duplicate(SendId copy, SendId original) { add_numbers(copy, original); }
  void add_message(const Message& message) { encode_whole(sink_, message); }

  [[nodiscard]] Digest value() const { return sink_.digest(); }

 private:
  template <class E>
  static constexpr auto tag = static_cast<std::uint8_t>(effect_index<E>);

  void add_numbers(auto... numbers) {
    NumberRow row(sink_);
    (row.put(numbers), ...);
    row.end();
  }

  DigestSink sink_;
  const Message* last_sent_ = nullptr;  // in the current event
};

}  // namespace orrery::sim
