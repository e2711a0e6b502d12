// Task<T>: the return type of a node's coroutines. A task starts when it is awaited or spawned, and owns its frame.
#pragma once

#include <coroutine>
#include <exception>
#include <optional>
#include <type_traits>
#include <utility>

namespace orrery {

template <class T = void>
class Task;

namespace detail {

class TaskScheduler;

struct PromiseBase {
  struct ResumeCaller : std::suspend_always {
    std::coroutine_handle<> caller;
    [[nodiscard]] std::coroutine_handle<> await_suspend(std::coroutine_handle<>) const noexcept { return caller; }
  };
  [[nodiscard]] std::suspend_always initial_suspend() const noexcept { return {}; }
  [[nodiscard]] ResumeCaller final_suspend() const noexcept { return {{}, caller}; }
  void unhandled_exception() { exception = std::current_exception(); }

  std::coroutine_handle<> caller = std::noop_coroutine();
  std::exception_ptr exception;
};

template <class T>
struct Promise : PromiseBase {
  void return_value(T value) { result.emplace(std::move(value)); }
  std::optional<T> result;
};
template <>
struct Promise<void> : PromiseBase {
  void return_void() const {}
};

}  // namespace detail

template <class T>
class [[nodiscard]] Task {
 public:
  struct promise_type : detail::Promise<T> {
    promise_type() = default;  // an aggregate would be initialized from the coroutine's arguments
    Task get_return_object() { return Task(std::coroutine_handle<promise_type>::from_promise(*this)); }
  };

  /// The task runs as an ordinary call until it first waits, so a loop over tasks that never wait uses no stack.
  struct Awaiter {
    std::coroutine_handle<promise_type> frame;

    [[nodiscard]] bool await_ready() const {
      if (!frame.done()) frame.resume();
      return frame.done();
    }
    void await_suspend(std::coroutine_handle<> caller) const { frame.promise().caller = caller; }
    T await_resume() const {
      if (frame.promise().exception) std::rethrow_exception(frame.promise().exception);
      if constexpr (!std::is_void_v<T>) return std::move(frame.promise().result.value());
    }
  };

  Task(Task&& other) noexcept : frame_(std::exchange(other.frame_, nullptr)) {}
  Task& operator=(Task&& other) noexcept {
    std::swap(frame_, other.frame_);
    return *this;
  }
  ~Task() {
    if (frame_) frame_.destroy();
  }

  /// REQUIRES: the task has not been awaited before.
  Awaiter operator co_await() const { return {frame_}; }

 private:
  friend class detail::TaskScheduler;
  explicit Task(std::coroutine_handle<promise_type> frame) : frame_(frame) {}

  std::coroutine_handle<promise_type> frame_;
};

}  // namespace orrery
