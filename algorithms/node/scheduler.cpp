// A task is either running, in `spawned_`, or in `suspended_` with exactly one wait.
#include "algorithms/node/scheduler.hpp"

#include <algorithm>
#include <exception>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/process.hpp"

namespace orrery::detail {
namespace {

bool accepts(const Wait& wait, const Type& type) { return std::ranges::find(wait.types, &type) != wait.types.end(); }

bool is_condition_met(const Wait& wait) {
  return wait.kind == Wait::Kind::condition && static_cast<const AwaitCondition&>(wait).is_true();
}

std::string awaited_text(const Wait& wait, const Topology& topology) {
  switch (wait.kind) {
    case Wait::Kind::message: {
      std::string types;
      for (const Type* type : wait.types) types.append(types.empty() ? "" : " or ").append(type->name);
      return types;
    }
    case Wait::Kind::reply:
    case Wait::Kind::match:
      return fmt::format("the reply of {} to {}", topology.names()[wait.callee.value], wait.outgoing.type().name);
    case Wait::Kind::all_replies:
    case Wait::Kind::quorum: {
      const auto& group = static_cast<const GroupWait&>(wait);
      return fmt::format("replies to {}, and has {} of {}", wait.outgoing.type().name, group.replies.size(),
                         group.replies_needed);
    }
    case Wait::Kind::time:
      return "the end of a sleep";
    case Wait::Kind::condition:
      return "a condition";
    case Wait::Kind::disk:
      break;
  }
  return "its disk";
}

}  // namespace

bool Wait::await_suspend(std::coroutine_handle<> frame) { return scheduler->suspend(*this, frame); }

void TaskScheduler::boot(std::uint32_t boot_number, Task<> main) {
  last_call_id_ = std::uint64_t{boot_number} << 33U;
  durable_ = runtime_.context().appended();
  spawn(std::move(main));
  run_ready_tasks();
}

bool TaskScheduler::deliver(NodeId from, const Message& message) {
  if ((message.call_id() & reply_bit) != 0) return deliver_reply(from, message);
  if (runtime_.topology().is_built_in(from)) return deliver_match(from, message);
  const auto receiver = std::ranges::find_if(suspended_, [&](const Suspended& each) {
    return each.wait->kind == Wait::Kind::message && accepts(*each.wait, message.type());
  });
  if (receiver == suspended_.end()) {
    keep_unread(from, message);
  } else {
    receiver->wait->arrival = {from, message};
    wake(receiver);
  }
  return true;
}

bool TaskScheduler::deliver_reply(NodeId from, const Message& reply) {
  const auto caller = std::ranges::find_if(suspended_, [&](const Suspended& each) {
    return !each.wait->outgoing.empty() && (each.wait->outgoing.call_id() | reply_bit) == reply.call_id();
  });
  if (caller == suspended_.end()) return false;
  Wait& wait = *caller->wait;
  if (!accepts(wait, reply.type()))
    throw NodeFailure(fmt::format("expects {} as the reply to {}, but got {}", wait.types.front()->name,
                                  wait.outgoing.type().name, reply.type().name));
  if (wait.kind == Wait::Kind::reply) {
    wait.arrival = {from, reply};
  } else {
    auto& group = static_cast<GroupWait&>(wait);
    if (std::ranges::count(group.replies, from, &Arrival::from) != 0) return false;
    group.replies.push_back({from, reply});
    if (group.replies.size() < group.replies_needed) return true;
  }
  wake(caller);
  return true;
}

bool TaskScheduler::deliver_match(NodeId from, const Message& reply) {
  const auto caller = std::ranges::find_if(suspended_, [&](const Suspended& each) {
    return each.wait->kind == Wait::Kind::match && static_cast<const AwaitMatch&>(*each.wait).is_reply(reply);
  });
  if (caller == suspended_.end()) return false;
  caller->wait->arrival = {from, reply};
  wake(caller);
  return true;
}

void TaskScheduler::fire(TimerId timer) {
  if (const Message value = runtime_.release_timer(timer); !value.empty()) {
    deliver(runtime_.self(), value);
    return;
  }
  const auto owner = std::ranges::find(suspended_, std::optional(timer), &Suspended::timer);
  ENSURE(owner != suspended_.end());
  owner->timer.reset();
  wake(owner);
}

void TaskScheduler::synced(Lsn upto) {
  durable_ = upto;
  const auto is_done = [&](const Suspended& each) {
    return each.wait->kind == Wait::Kind::disk && each.appended <= upto;
  };
  for (SuspendedTask done; (done = std::ranges::find_if(suspended_, is_done)) != suspended_.end();) wake(done);
}

void TaskScheduler::spawn(Task<> task) {
  auto free = std::ranges::find_if(tasks_, [](const auto& each) { return !each.has_value(); });
  if (free == tasks_.end()) free = tasks_.emplace(free);
  free->emplace(std::move(task));
  spawned_.push_back(static_cast<std::uint32_t>(free - tasks_.begin()));
}

bool TaskScheduler::suspend(Wait& wait, std::coroutine_handle<> frame) {
  if (!begin_wait(wait)) return false;
  std::optional<TimerId> timer;
  if (wait.timeout != no_timeout)
    timer = runtime_.start_timer(wait.kind == Wait::Kind::time ? Topology::first_sleep : Topology::first_timeout,
                                 wait.timeout);
  suspended_.push_back({&wait, frame, runtime_.current_task, timer, runtime_.context().appended()});
  return true;
}

/// Returns false if the wait is already over.
bool TaskScheduler::begin_wait(Wait& wait) {
  switch (wait.kind) {
    case Wait::Kind::message:
      return !take_unread(wait);
    case Wait::Kind::reply:
    case Wait::Kind::match:
      runtime_.send(wait.callee, wait.outgoing);
      return true;
    case Wait::Kind::all_replies:
    case Wait::Kind::quorum: {
      const auto& group = static_cast<GroupWait&>(wait);
      if (group.replies_needed > group.callees.size())
        throw NodeFailure(
            fmt::format("waits for a quorum of {} among {} nodes", group.replies_needed, group.callees.size()));
      for (const NodeId callee : group.callees) runtime_.send(callee, wait.outgoing);
      return group.replies_needed > 0;
    }
    case Wait::Kind::time:
      return true;
    case Wait::Kind::condition:
      return !is_condition_met(wait);
    case Wait::Kind::disk:
      break;
  }
  if (!wait.outgoing.empty()) runtime_.append(std::move(wait.outgoing));
  runtime_.context().sync();
  return durable_ < runtime_.context().appended();
}

bool TaskScheduler::take_unread(Wait& wait) {
  std::deque<Unread>* oldest = nullptr;
  for (auto& [type, messages] : mailbox_) {
    if (messages.empty() || !accepts(wait, *type)) continue;
    if (oldest == nullptr || messages.front().sequence < oldest->front().sequence) oldest = &messages;
  }
  if (oldest == nullptr) return false;
  wait.arrival = std::move(oldest->front().arrival);
  oldest->pop_front();
  return true;
}

void TaskScheduler::keep_unread(NodeId from, const Message& message) {
  auto queue = std::ranges::find(mailbox_, &message.type(), &Queue::type);
  if (queue == mailbox_.end()) {
    if (std::ranges::count(used_types(Use::received), &message.type()) == 0)
      no_handler_for(fmt::format("{0}: no coroutine calls receive<{0}>()", message.type().name));
    queue = mailbox_.insert(queue, {&message.type(), {}});
  }
  if (!has_finished()) queue->messages.push_back({++messages_kept_, {from, message}});
}

void TaskScheduler::discard_unread(const Arrival& arrival) {
  const auto queue = std::ranges::find(mailbox_, &arrival.message.type(), &Queue::type);
  if (queue == mailbox_.end()) return;
  std::erase_if(queue->messages, [&](const Unread& each) {
    return each.arrival.from == arrival.from && each.arrival.message == arrival.message;
  });
}

void TaskScheduler::cancel_timeout_of(std::uint32_t task) {
  const auto waiting = std::ranges::find(suspended_, task, &Suspended::task);
  if (waiting == suspended_.end()) return;
  if (const std::optional<TimerId> timer = std::exchange(waiting->timer, std::nullopt)) runtime_.cancel_timer(*timer);
}

void TaskScheduler::wake(SuspendedTask suspended) {
  end_wait(suspended);
  run_ready_tasks();
}

void TaskScheduler::end_wait(SuspendedTask suspended) {
  const Suspended woken = *suspended;
  suspended_.erase(suspended);
  if (woken.timer) runtime_.cancel_timer(*woken.timer);
  resume(woken.task, woken.frame);
}

void TaskScheduler::resume(std::uint32_t task, std::coroutine_handle<> frame) {
  runtime_.current_task = task;
  frame.resume();
  const auto outermost = tasks_[task]->frame_;
  if (!outermost.done()) {
    if (suspended_.empty() || suspended_.back().task != task)
      throw NodeFailure(
          "awaits something that is neither a Task nor a function of its Node, so nothing would resume it");
    return;
  }
  if (outermost.promise().exception) std::rethrow_exception(outermost.promise().exception);
  runtime_.leave_operation();
  tasks_[task].reset();
}

void TaskScheduler::run_ready_tasks() {
  while (true) {
    while (!spawned_.empty())
      for (const std::uint32_t task : std::exchange(spawned_, {})) resume(task, tasks_[task]->frame_);
    const auto ready =
        std::ranges::find_if(suspended_, [](const Suspended& each) { return is_condition_met(*each.wait); });
    if (ready == suspended_.end()) return;
    end_wait(ready);
  }
}

/// Newest first, because a task may refer to the variables of the one that spawned it.
void TaskScheduler::destroy_tasks() {
  suspended_.clear();
  while (!tasks_.empty()) {
    const std::optional<Task<>> last = std::move(tasks_.back());
    tasks_.pop_back();
  }
}

std::vector<std::string> TaskScheduler::describe() const {
  std::vector<std::string> phrases;
  for (const Suspended& each : suspended_) {
    const std::string_view path = each.wait->site.file_name();
    phrases.push_back(fmt::format("waits at {}:{} for {}", path.substr(path.rfind('/') + 1), each.wait->site.line(),
                                  awaited_text(*each.wait, runtime_.topology())));
  }
  if (phrases.empty()) phrases.emplace_back("has finished all its tasks");
  for (const auto& [type, messages] : mailbox_)
    if (!messages.empty()) phrases.push_back(fmt::format("has {} unread {}", messages.size(), type->name));
  return phrases;
}

}  // namespace orrery::detail
