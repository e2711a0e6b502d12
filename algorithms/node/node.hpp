// Node: everything that the code of one node of an orrery::Test can do. Coroutines and handler classes use the same
// functions, except that only coroutines can wait. Code between two waits runs without interruption.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "algorithms/node/task.hpp"
#include "algorithms/node/used_types.hpp"
#include "algorithms/node/wait.hpp"
#include "algorithms/process/history.hpp"

namespace orrery {
namespace detail {

class NodeRuntime;
class OperationHandle;
struct PendingCallback;

/// A reply has its request's call ID with this bit set.
inline constexpr std::uint64_t reply_bit = 1;

template <Use use, class... Messages>
inline constexpr std::array<const Type*, sizeof...(Messages)> type_list{used_type<use, Messages>()...};

}  // namespace detail

class Node {
  using Use = detail::Use;
  using WaitKind = detail::Wait::Kind;
  using CallSite = detail::CallSite;

 public:
  /// A callback that after() has scheduled. Destroying this does not cancel it.
  class Timer {
   public:
    Timer() = default;
    explicit Timer(std::shared_ptr<detail::PendingCallback> callback) : callback_(std::move(callback)) {}
    /// Does nothing if the callback has already run or was canceled.
    void cancel() const;

   private:
    std::shared_ptr<detail::PendingCallback> callback_;
  };

  /// An operation that invoke() has started. It stays open while a copy of this exists, and any task can end it once.
  class Operation {
   public:
    Operation() = default;
    explicit Operation(std::shared_ptr<detail::OperationHandle> handle) : handle_(std::move(handle)) {}
    void complete(HistoryValue result = {}) const;
    template <class Value>
    void complete(const std::optional<Value>& result) const {
      complete(result ? HistoryValue(*result) : HistoryValue());
    }
    /// The operation has certainly had no effect, and never will.
    void fail() const;

   private:
    std::shared_ptr<detail::OperationHandle> handle_;
  };

  explicit Node(detail::NodeRuntime& runtime) : runtime_(runtime) {}
  Node(const Node&) = delete;
  Node& operator=(const Node&) = delete;

  [[nodiscard]] NodeId id() const;
  /// The position of this node in its group, from 0.
  [[nodiscard]] int index() const;
  /// The node with this name. An unknown name fails the run, here and in group().
  [[nodiscard]] NodeId id(std::string_view name) const;
  [[nodiscard]] const std::vector<NodeId>& group(std::string_view name) const;
  /// The other nodes of this node's group.
  [[nodiscard]] const std::vector<NodeId>& peers() const;

  /// The monotonic clock: the time since this node booted. It can drift.
  [[nodiscard]] Duration now();
  /// The wall clock. It differs between nodes, and can jump.
  [[nodiscard]] Duration wall_clock();
  /// A number from 0 to `count` - 1.
  [[nodiscard]] int random(std::int64_t count);
  [[nodiscard]] Duration random(Duration min, Duration max);

  template <class M>
  void send(NodeId to, M message) {
    transmit(to, detail::used_as<Use::sent>(std::move(message)));
  }
  template <class M>
  void broadcast(const std::vector<NodeId>& to, M message) {
    const Message shared = detail::used_as<Use::sent>(std::move(message));
    for (const NodeId each : to) transmit(each, shared);
  }
  /// Answers a call. If the request came from send(), the reply is an ordinary message.
  template <class... Requests, class M>
  void reply(const Received<Requests...>& request, M message) {
    if (!request) detail::no_message_to_read();
    const std::uint64_t call = request.message.call_id();
    transmit(request.from, detail::used_as<Use::reply>(std::move(message), call == 0 ? 0 : call | detail::reply_bit));
  }

  /// Delivers `value` to this node later, as a message from itself. Restarts the timer with an equal value, if any.
  template <class M>
  void set_timer(Duration after, M value) {
    start_timer(after, detail::used_as<Use::timer>(std::move(value)));
  }
  template <class M>
  void cancel_timer(M value) {
    stop_timer(detail::used_as<Use::timer>(std::move(value)));
  }

  /// Adds a record to the log on this node's disk. A crash can lose it until it is synced.
  template <class Record>
  void append(Record record) {
    write(detail::used_as<Use::record>(std::move(record)));
  }
  /// Starts a sync. All messages that this node sends from now on leave only after it has completed.
  void sync_before_sending();
  /// The records of this type that were in the log at boot, oldest first. A handler class calls it in on_start().
  template <class Record>
  [[nodiscard]] std::vector<Record> recovered() const {
    std::vector<Record> records;
    for (const Message& each : recovered_records())
      if (const Record* const record = each.template as<Record>()) records.push_back(*record);
    return records;
  }

  /// Reports a value to the test's properties and diagrams.
  template <class Value>
  void observe(Value value) {
    report(detail::used_as<Use::observed>(std::move(value)));
  }
  /// Starts an operation, for Test::linearizable(). Its outcome is unknown unless complete() or fail() follows. Unless
  /// the result is kept, this task's next invoke() abandons it.
  Operation invoke(Call call, std::string key, HistoryValue argument = {}, HistoryValue second_argument = {});
  /// Completes the latest operation of this task.
  void complete(HistoryValue result = {});
  template <class Value>
  void complete(const std::optional<Value>& result) {
    complete(result ? HistoryValue(*result) : HistoryValue());
  }
  /// The operation has certainly had no effect, and never will.
  void fail();

  // The rest is for coroutines.

  /// Runs `task` concurrently. It starts when the current task next waits or ends.
  void spawn(Task<> task);
  // These two run the callback as a task of its own, never before they have returned. A crash discards it.
  Timer after(Duration delay, std::function<void()> callback, CallSite site = CallSite::current());
  /// Calls back when all records appended so far are durable, in the order of these calls.
  void sync_then(std::function<void()> callback, CallSite site = CallSite::current());

  /// The oldest unread message of one of these types, or an empty Received after the timeout.
  template <class... Messages>
  detail::AwaitMessage<Messages...> receive(Duration timeout = detail::no_timeout,
                                            CallSite site = CallSite::current()) {
    return {scheduler(), WaitKind::message, site, timeout, detail::type_list<Use::received, Messages...>};
  }
  /// Sends the request once. Gives its reply, or an empty Received after the timeout. Late replies are discarded.
  template <class Reply, class Request>
  detail::AwaitMessage<Reply> call(NodeId to, Request&& request, Duration timeout,
                                   CallSite site = CallSite::current()) {
    detail::AwaitMessage<Reply> wait(scheduler(), WaitKind::reply, site, timeout, detail::type_list<Use::reply, Reply>);
    wait.outgoing = detail::used_as<Use::sent>(std::forward<Request>(request), next_call_id());
    wait.callee = to;
    return wait;
  }
  /// Gives the replies in their order of arrival, when all have arrived or after the timeout.
  template <class Reply, class Request>
  detail::AwaitReplies<Reply> call_all(const std::vector<NodeId>& to, Request&& request, Duration timeout,
                                       CallSite site = CallSite::current()) {
    detail::AwaitReplies<Reply> wait(scheduler(), WaitKind::all_replies, site, timeout,
                                     detail::type_list<Use::reply, Reply>);
    wait.outgoing = detail::used_as<Use::sent>(std::forward<Request>(request), next_call_id());
    wait.callees = to;
    wait.replies_needed = to.size();
    return wait;
  }
  /// Gives the first `size` replies, by default those of a majority, or none at all after the timeout.
  template <class Reply, class Request>
  detail::AwaitReplies<Reply> call_quorum(const std::vector<NodeId>& to, Request&& request, Duration timeout,
                                          std::optional<std::size_t> size = {}, CallSite site = CallSite::current()) {
    detail::AwaitReplies<Reply> wait = call_all<Reply>(to, std::forward<Request>(request), timeout, site);
    wait.kind = WaitKind::quorum;
    wait.replies_needed = size.value_or(to.size() / 2 + 1);
    return wait;
  }
  detail::AwaitNothing sleep(Duration time, CallSite site = CallSite::current()) {
    return {scheduler(), WaitKind::time, site, time};
  }
  /// Waits until another task of this node makes the condition true. Gives false after the timeout.
  template <std::predicate Condition>
  detail::AwaitCondition until(Condition condition, Duration timeout = detail::no_timeout,
                               CallSite site = CallSite::current()) {
    detail::AwaitCondition wait(scheduler(), WaitKind::condition, site, timeout);
    wait.is_true = std::move(condition);
    return wait;
  }
  /// Waits until all records appended so far are durable.
  detail::AwaitNothing sync(CallSite site = CallSite::current()) { return {scheduler(), WaitKind::disk, site}; }
  /// append(), then sync().
  template <class Record>
  detail::AwaitNothing persist(Record&& record, CallSite site = CallSite::current()) {
    detail::AwaitNothing wait = sync(site);
    wait.outgoing = detail::used_as<Use::record>(std::forward<Record>(record));
    return wait;
  }

 private:
  friend class detail::NodeRuntime;

  void transmit(NodeId to, Message message);
  void start_timer(Duration after, Message value);
  void stop_timer(const Message& value);
  void write(Message record);
  void report(Message value);
  [[nodiscard]] const std::vector<Message>& recovered_records() const;
  [[nodiscard]] detail::TaskScheduler& scheduler();
  [[nodiscard]] std::uint64_t next_call_id();

  detail::NodeRuntime& runtime_;
};

}  // namespace orrery
