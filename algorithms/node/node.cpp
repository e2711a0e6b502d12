// Checks the arguments of a node's calls, and passes them to its runtime.
#include "algorithms/node/node.hpp"

#include <limits>

#include <fmt/format.h>

#include "algorithms/node/runtime.hpp"
#include "algorithms/node/scheduler.hpp"

namespace orrery {

void detail::no_message_to_read() {
  throw NodeFailure("uses an empty Received: after a time-out or as<M>(), test it with `if` first");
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

void Node::invoke(Call call, std::string key, HistoryValue argument, HistoryValue second_argument) {
  runtime_.invoke({0, call, std::move(key), std::move(argument), std::move(second_argument)});
}

void Node::complete(HistoryValue result) {
  if (!runtime_.end_operation(Outcome::ok, std::move(result)))
    throw detail::NodeFailure("calls complete() without an invoke() in the same task");
}

void Node::fail() {
  if (!runtime_.end_operation(Outcome::fail))
    throw detail::NodeFailure("calls fail() without an invoke() in the same task");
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
        "is a handler class, which cannot wait or spawn: use send(), set_timer(), or append() with "
        "sync_before_sending()");
  return *runtime_.scheduler;
}

std::uint64_t Node::next_call_id() { return scheduler().next_call_id(); }

}  // namespace orrery
