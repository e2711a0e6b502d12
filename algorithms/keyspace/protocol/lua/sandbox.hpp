// A Lua state with limits on steps and memory. A step is about the work of one instruction; whatever can take longer
// is charged more. Each script gets a new state, so nothing carries over from one to the next.
//
// Orrery links the C++ build of Lua, whose errors are exceptions, so destructors run when a Lua error passes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <exception>
#include <functional>
#include <string_view>

#include <lua.hpp>

namespace orrery::keyspace::lua {

class Sandbox {
 public:
  /// Deducts from `steps`. The script has exceeded its limit when they are negative.
  explicit Sandbox(std::int64_t& steps);
  Sandbox(const Sandbox&) = delete;
  Sandbox& operator=(const Sandbox&) = delete;
  ~Sandbox();

  [[nodiscard]] static Sandbox& of(lua_State* state);

  /// Calls `body` in protected mode. Afterwards it rethrows a failure of the machine, such as std::bad_alloc: that must
  /// not become the script's result, because other members do not have it.
  void protect(const std::function<void(lua_State*)>& body);
  /// Raises a Lua error if a limit has been exceeded, now or before. So catching that error gains nothing.
  void charge(std::int64_t steps);
  [[nodiscard]] std::int64_t steps_left() const { return steps_; }
  /// Takes back what was charged since steps_left() returned `steps`.
  void refund_to(std::int64_t steps) { steps_ = steps; }
  /// Call for each string that becomes accessible to the script without being on its stack.
  void note_string(std::size_t size);
  /// The cost of an operation that may read any one string.
  [[nodiscard]] std::int64_t instruction_steps() const { return instruction_steps_; }
  [[nodiscard]] std::size_t memory() const { return memory_; }
  /// The error message for the limit that was exceeded; empty if none was.
  [[nodiscard]] std::string_view exceeded_limit() const;
  /// Call while handling a C++ exception. Stops the script, and makes protect() rethrow the exception.
  void keep_exception() { failure_ = std::current_exception(); }

 private:
  static void* allocate(void* self, void* block, std::size_t old_size, std::size_t new_size);
  static void before_instruction(lua_State* state, lua_Debug* event);

  std::int64_t& steps_;
  std::int64_t instruction_steps_ = 1;
  std::size_t memory_ = 0;        // layout: allow size_t-member, never encoded
  bool has_large_block_ = false;  // one was allocated since the last instruction, and may be the longest string
  bool out_of_memory_ = false;
  bool machine_out_of_memory_ = false;
  std::exception_ptr failure_;
  lua_State* state_ = nullptr;
};

/// Raises the value on top of the stack as a Lua error.
[[noreturn]] void raise_top(lua_State* state);
/// Raises a message, preceded by the position in the script.
[[noreturn]] void raise(lua_State* state, std::string_view message);

/// The string or number at `index`; raises an error for any other type. Valid while that value is on the stack.
[[nodiscard]] std::string_view string_argument(lua_State* state, int index);
void push_string(lua_State* state, std::string_view text);

/// Adapts a function that may throw. Lua would otherwise turn the exception into an error that a script can catch.
template <int (*function)(lua_State*)>
int guarded(lua_State* state) {
  try {
    return function(state);
  } catch (const std::exception&) {
    Sandbox::of(state).keep_exception();
  }
  lua_pushnil(state);
  raise_top(state);
}

}  // namespace orrery::keyspace::lua
