// Enforces the limits with an allocator and a hook that runs before every instruction.
#include "algorithms/keyspace/protocol/lua/sandbox.hpp"

#include <algorithm>
#include <cstdlib>
#include <new>

#include "algorithms/keyspace/protocol/script.hpp"
#include "algorithms/process/ensure.hpp"

namespace orrery::keyspace::lua {
namespace {

/// A comparison, a concatenation or a conversion to a number reads whole strings in one instruction, and a hook cannot
/// see which instruction is next. So every instruction costs one more step for this many bytes of the longest string.
constexpr std::size_t string_bytes_per_step = 256;
/// Includes the work of collecting the block later.
constexpr std::int64_t steps_of_an_allocation = 16;
constexpr std::size_t allocated_bytes_per_step = 64;
/// Passing `...` on copies all its values in one instruction.
constexpr int stack_slots_per_step = 32;

/// Lua's memory comes from realloc(), so this does what `operator new` would have done.
[[noreturn]] void fail_allocation() {
  if (const std::new_handler handler = std::get_new_handler()) handler();
  throw std::bad_alloc();
}

int call_body(lua_State* state) {
  const auto& body = *static_cast<const std::function<void(lua_State*)>*>(lua_touserdata(state, 1));
  lua_settop(state, 0);
  body(state);
  return 0;
}

}  // namespace

Sandbox::Sandbox(std::int64_t& steps) : steps_(steps) {
  state_ = lua_newstate(allocate, this);
  if (state_ == nullptr) fail_allocation();
  lua_sethook(state_, before_instruction, LUA_MASKCOUNT, 1);
}

Sandbox::~Sandbox() { lua_close(state_); }

Sandbox& Sandbox::of(lua_State* state) {
  void* self = nullptr;
  lua_getallocf(state, &self);
  return *static_cast<Sandbox*>(self);
}

void Sandbox::protect(const std::function<void(lua_State*)>& body) {
  const int status = lua_cpcall(state_, guarded<call_body>, const_cast<std::function<void(lua_State*)>*>(&body));
  if (machine_out_of_memory_) fail_allocation();
  if (failure_) std::rethrow_exception(failure_);
  ENSURE(status == 0 || !exceeded_limit().empty());
}

void Sandbox::charge(std::int64_t steps) {
  steps_ -= steps;
  if (steps_ >= 0 && !out_of_memory_ && !machine_out_of_memory_ && !failure_) return;
  lua_pushnil(state_);
  raise_top(state_);
}

void Sandbox::note_string(std::size_t size) {
  instruction_steps_ = std::max(instruction_steps_, static_cast<std::int64_t>(1 + size / string_bytes_per_step));
}

std::string_view Sandbox::exceeded_limit() const {
  if (out_of_memory_) return too_much_memory;
  return steps_ < 0 ? too_many_steps : std::string_view();
}

void* Sandbox::allocate(void* self, void* block, std::size_t old_size, std::size_t new_size) {
  Sandbox& sandbox = *static_cast<Sandbox*>(self);
  if (new_size == 0) {
    std::free(block);
    sandbox.memory_ -= old_size;
    return nullptr;
  }
  const std::size_t growth = new_size - std::min(old_size, new_size);
  if (growth > script_memory_max - sandbox.memory_) {
    sandbox.out_of_memory_ = true;
    return nullptr;
  }
  void* const moved = std::realloc(block, new_size);
  if (moved == nullptr) {
    sandbox.machine_out_of_memory_ = true;
    return growth == 0 ? block : nullptr;  // Lua assumes that shrinking succeeds
  }
  sandbox.memory_ = sandbox.memory_ - old_size + new_size;
  sandbox.steps_ -= steps_of_an_allocation + static_cast<std::int64_t>(growth / allocated_bytes_per_step);
  sandbox.has_large_block_ = sandbox.has_large_block_ || new_size >= string_bytes_per_step;
  return moved;
}

/// In a hook, the stack is the running function's registers. A string that the last instruction made is among them.
void Sandbox::before_instruction(lua_State* state, lua_Debug*) {
  Sandbox& sandbox = of(state);
  const int slots = lua_gettop(state);
  if (sandbox.has_large_block_) {
    sandbox.has_large_block_ = false;
    for (int slot = 1; slot <= slots; ++slot)
      if (lua_type(state, slot) == LUA_TSTRING) sandbox.note_string(lua_objlen(state, slot));
  }
  sandbox.charge(sandbox.instruction_steps_ + slots / stack_slots_per_step);
}

void raise_top(lua_State* state) {
  lua_error(state);
  std::abort();  // lua_error() does not return
}

void raise(lua_State* state, std::string_view message) {
  luaL_where(state, 1);
  push_string(state, message);
  lua_concat(state, 2);
  raise_top(state);
}

std::string_view string_argument(lua_State* state, int index) {
  std::size_t size = 0;
  const char* const text = luaL_checklstring(state, index, &size);
  return {text, size};
}

void push_string(lua_State* state, std::string_view text) {
  Sandbox::of(state).note_string(text.size());
  lua_pushlstring(state, text.empty() ? "" : text.data(), text.size());
}

}  // namespace orrery::keyspace::lua
