// Checks the arguments of a node's calls, and passes them to its runtime.
#include "algorithms/node/node.hpp"

#include <limits>

#include <fmt/format.h>

#include "algorithms/node/runtime.hpp"
#include "algorithms/node/scheduler.hpp"

namespace orrery {

struct detail::PendingCallback {
  TaskScheduler& scheduler;
  std::function<void()> function;
  bool is_canceled = false;
  std::optional<std::uint32_t> task{};  ///< that waits for its time
};

namespace {

Task<> call_after(Node& node, Duration delay, std::shared_ptr<detail::PendingCallback> callback,
                  detail::CallSite site) {
  const std::function<void()> function = std::move(callback->function);  // it may own a copy of its Timer
  callback->task = detail::NodeRuntime::of(node).current_task;
  const bool is_canceled = co_await node.until([&callback] { return callback->is_canceled; }, delay, site);
  callback->task.reset();
  if (!is_canceled) function();
}

Task<> call_after_sync(Node& node, std::function<void()> callback, detail::CallSite site) {
  co_await node.sync(site);
  callback();
}

void end_operation(detail::OperationHandle* handle, Outcome outcome, HistoryValue result) {
  if (handle == nullptr || !handle->end(outcome, std::move(result)))
    throw detail::NodeFailure("ends an operation that has already ended, or was never invoked");
}

[[noreturn]] void no_operation_for(std::string_view call) {
  throw detail::NodeFailure(
      fmt::format("calls {0} without an invoke() in the same task; for callbacks or several operations in flight, keep "
                  "what invoke() returns in a coroutine node, and call its {0}",
                  call));
}

}  // namespace

void detail::no_message_to_read() {
  throw NodeFailure("uses an empty Received: after a timeout or as<M>(), test it with `if` first");
}

NodeId Node::id() const { return runtime_.self(); }
int Node::index() const { return runtime_.topology().member(id()).index; }
NodeId Node::id(std::string_view name) const { return runtime_.topology().id(name); }
const std::vector<NodeId>& Node::group(std::string_view name) const { return runtime_.topology().group(name); }
const std::vector<NodeId>& Node::peers() const { return runtime_.topology().member(id()).peers; }

Duration Node::now() { return runtime_.read_clock(runtime_.context().now().time_since_epoch()); }
Duration Node::wall_clock() { return runtime_.read_clock(runtime_.context().wall().time_since_epoch()); }

int Node::random(std::int64_t count) {
  static constexpr Site site("random");
  if (count < 1 || count > std::numeric_limits<int>::max())
    throw detail::NodeFailure(fmt::format("calls random({}): expected a positive int", count));
  return static_cast<int>(runtime_.pick(site, static_cast<std::uint32_t>(count)));
}

Duration Node::random(Duration min, Duration max) {
  static constexpr Site site("random_duration", Site::Kind::breaks_symmetry);
  if (min > max) throw detail::NodeFailure("calls random(min, max) with a minimum above the maximum");
  return runtime_.pick_duration(site, DurationRange{min, max});
}

void Node::sync_before_sending() { runtime_.sync_before_sending(); }

Node::Operation Node::invoke(Call call, std::string key, HistoryValue argument, HistoryValue second_argument) {
  return Operation(runtime_.invoke({0, call, std::move(key), std::move(argument), std::move(second_argument)}));
}

void Node::complete(HistoryValue result) {
  if (!runtime_.end_operation_of_task(Outcome::ok, std::move(result))) no_operation_for("complete()");
}

void Node::fail() {
  if (!runtime_.end_operation_of_task(Outcome::fail, {})) no_operation_for("fail()");
}

void Node::Operation::complete(HistoryValue result) const {
  end_operation(handle_.get(), Outcome::ok, std::move(result));
}

void Node::Operation::fail() const { end_operation(handle_.get(), Outcome::fail, {}); }

Node::Timer Node::after(Duration delay, std::function<void()> callback, CallSite site) {
  auto pending = std::make_shared<detail::PendingCallback>(detail::PendingCallback{scheduler(), std::move(callback)});
  spawn(call_after(*this, delay, pending, site));
  return Timer(std::move(pending));
}

/// The timer is freed at once, so that a class which restarts its timeout keeps the same timer in steps and reports.
void Node::Timer::cancel() const {
  if (callback_ == nullptr) return;
  callback_->is_canceled = true;
  if (callback_->task) callback_->scheduler.cancel_timeout_of(*callback_->task);
}

void Node::sync_then(std::function<void()> callback, CallSite site) {
  spawn(call_after_sync(*this, std::move(callback), site));
}

void Node::spawn(Task<> task) { scheduler().spawn(std::move(task)); }
void Node::transmit(NodeId to, Message message) { runtime_.send(to, std::move(message)); }
void Node::write(Message record) { runtime_.append(std::move(record)); }
void Node::report(Message value) { runtime_.observe(std::move(value)); }

void Node::start_timer(Duration after, Message value) {
  stop_timer(value);
  const TimerId first = runtime_.topology().first_timer_for(value.type());
  runtime_.start_timer(first, after, std::move(value));
}

void Node::stop_timer(const Message& value) {
  runtime_.cancel_timer(value);
  if (runtime_.scheduler != nullptr) runtime_.scheduler->discard_unread({id(), value});
}

const std::vector<Message>& Node::recovered_records() const {
  if (runtime_.recovered == nullptr) throw detail::NodeFailure("calls recovered() outside on_start()");
  return *runtime_.recovered;
}

detail::TaskScheduler& Node::scheduler() {
  if (runtime_.scheduler == nullptr)
    throw detail::NodeFailure(
        "is a handler class, which cannot wait, spawn or have callbacks: use send(), set_timer(), or append() with "
        "sync_before_sending()");
  return *runtime_.scheduler;
}

std::uint64_t Node::next_call_id() { return scheduler().next_call_id(); }

}  // namespace orrery
