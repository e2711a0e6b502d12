// What a suspended task waits for. A Wait lives in the task's frame, and does nothing until it is awaited.
#pragma once

#include <coroutine>
#include <cstdint>
#include <functional>
#include <source_location>
#include <span>
#include <utility>
#include <vector>

#include "algorithms/node/received.hpp"

namespace orrery::detail {

class TaskScheduler;

inline constexpr Duration no_timeout = Duration::max();

using CallSite = std::source_location;

struct Arrival {
  NodeId from = no_node;
  Message message{};
};

struct Wait {
  enum class Kind : std::uint8_t { message, reply, all_replies, quorum, time, condition, disk, match };

  Wait(TaskScheduler& tasks, Kind what, CallSite where, Duration limit = no_timeout,
       std::span<const Type* const> accepted = {})
      : scheduler(&tasks), kind(what), site(where), timeout(limit), types(accepted) {}

  [[nodiscard]] bool await_ready() const { return false; }
  /// Returns false if the wait is over at once.
  bool await_suspend(std::coroutine_handle<> frame);

  TaskScheduler* scheduler;
  Kind kind;
  CallSite site;
  Duration timeout;
  std::span<const Type* const> types;  ///< of the messages that count
  Message outgoing;                    ///< the request to send, or the record to append
  NodeId callee = no_node;
  Arrival arrival;  ///< what ended a wait for one message
};

struct GroupWait : Wait {
  using Wait::Wait;

  std::vector<NodeId> callees;
  std::uint64_t replies_needed = 0;
  std::vector<Arrival> replies;  ///< at most one from each node
};

struct [[nodiscard]] AwaitNothing : Wait {
  using Wait::Wait;
  void await_resume() const {}
};

struct [[nodiscard]] AwaitCondition : Wait {
  using Wait::Wait;
  bool await_resume() const { return is_true(); }

  std::function<bool()> is_true;
};

template <class... Messages>
struct [[nodiscard]] AwaitMessage : Wait {
  using Wait::Wait;
  Received<Messages...> await_resume() { return {arrival.from, std::move(arrival.message)}; }
};

template <class Reply>
struct [[nodiscard]] AwaitReplies : GroupWait {
  using GroupWait::GroupWait;
  std::vector<Received<Reply>> await_resume() {
    std::vector<Received<Reply>> all(kind == Kind::quorum && replies.size() < replies_needed ? 0 : replies.size());
    for (std::size_t i = 0; i < all.size(); ++i) all[i] = {replies[i].from, std::move(replies[i].message)};
    return all;
  }
};

}  // namespace orrery::detail
