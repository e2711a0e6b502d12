// Most functions are Lua's own, behind a wrapper that charges for their work before they start it. The others are
// replaced: the originals reveal addresses, call libm, or can run without limit.
#include "algorithms/keyspace/protocol/lua/library.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <span>

#include <fmt/format.h>

#include "algorithms/keyspace/protocol/lua/patterns.hpp"
#include "algorithms/keyspace/protocol/lua/rewrite.hpp"
#include "algorithms/keyspace/protocol/lua/sandbox.hpp"
#include "algorithms/keyspace/protocol/script.hpp"
#include "algorithms/process/math.hpp"

namespace orrery::keyspace::lua {
namespace {

/// Unwinding a C++ exception takes microseconds.
constexpr std::int64_t steps_of_an_error = 300;

/// An integer argument, truncated to `int` as Lua's library does it.
std::int64_t int_argument(lua_State* state, int index, std::int64_t standard) {
  return static_cast<int>(luaL_optinteger(state, index, static_cast<lua_Integer>(standard)));
}

std::int64_t first_length(lua_State* state) { return static_cast<std::int64_t>(lua_objlen(state, 1)); }

// What a function costs besides reading its arguments. Memory that it allocates is charged by the allocator.

std::int64_t no_cost(lua_State*) { return 0; }

std::int64_t format_cost(lua_State* state) { return std::int64_t{20} * lua_gettop(state); }

std::int64_t rep_cost(lua_State* state) {
  const auto size = static_cast<std::int64_t>(string_argument(state, 1).size());
  return int_argument(state, 2, 0) * std::max<std::int64_t>(size, 1) / 4;
}

template <int first_index>
std::int64_t range_cost(lua_State* state) {
  return int_argument(state, first_index + 1, first_length(state)) - int_argument(state, first_index, 1);
}

std::int64_t concat_cost(lua_State* state) {
  const std::int64_t separator = steps_for_bytes(lua_objlen(state, 2));
  return range_cost<3>(state) * (Sandbox::of(state).instruction_steps() + separator);
}

/// table.insert and table.remove move the elements after the position, if one is given.
template <int arguments_with_position>
std::int64_t shift_cost(lua_State* state) {
  if (lua_gettop(state) < arguments_with_position) return 0;
  return first_length(state) - int_argument(state, 2, first_length(state));
}

/// `next` may have to skip every empty slot of the table, which cannot be larger than the state's memory.
std::int64_t next_cost(lua_State* state) {
  constexpr std::size_t bytes_per_step = 64U << 10U;
  return static_cast<std::int64_t>(Sandbox::of(state).memory() / bytes_per_step);
}

struct Wrapped {
  const char* name;
  std::int64_t (*cost)(lua_State*) = no_cost;
  bool reads_first_argument = true;  ///< all of it, if it is a string
};

/// The upvalues are the original function and its Wrapped.
int call_wrapped(lua_State* state) {
  const auto& wrapped = *static_cast<const Wrapped*>(lua_touserdata(state, lua_upvalueindex(2)));
  const int arguments = lua_gettop(state);
  std::int64_t steps = arguments;
  for (int index = wrapped.reads_first_argument ? 1 : 2; index <= arguments; ++index)
    if (lua_type(state, index) == LUA_TSTRING) steps += steps_for_bytes(lua_objlen(state, index));
  Sandbox& sandbox = Sandbox::of(state);
  sandbox.charge(steps + std::max<std::int64_t>(wrapped.cost(state), 0));
  const int results = lua_tocfunction(state, lua_upvalueindex(1))(state);
  sandbox.charge(results);
  return results;
}

constexpr std::array<Wrapped, 9> base_functions{{{"assert"},
                                                 {"error"},
                                                 {"next", next_cost},
                                                 {"rawequal"},
                                                 {"rawget"},
                                                 {"select"},
                                                 {"tonumber"},
                                                 {"type", no_cost, false},
                                                 {"unpack", range_cost<2>}}};
constexpr std::array<Wrapped, 9> string_functions{{{"byte", no_cost, false},
                                                   {"char"},
                                                   {"format", format_cost},
                                                   {"len", no_cost, false},
                                                   {"lower"},
                                                   {"rep", rep_cost},
                                                   {"reverse"},
                                                   {"sub", no_cost, false},
                                                   {"upper"}}};
constexpr std::array<Wrapped, 4> table_functions{
    {{"concat", concat_cost}, {"getn"}, {"insert", shift_cost<3>}, {"remove", shift_cost<2>}}};
/// IEEE 754 defines the exact result of each.
constexpr std::array<Wrapped, 8> math_functions{
    {{"abs"}, {"ceil"}, {"floor"}, {"fmod"}, {"max"}, {"min"}, {"modf"}, {"sqrt"}}};

int to_string_without_address(lua_State* state) {
  luaL_checkany(state, 1);
  if (lua_isstring(state, 1) != 0)
    push_string(state, string_argument(state, 1));
  else if (lua_isboolean(state, 1))
    lua_pushstring(state, lua_toboolean(state, 1) != 0 ? "true" : "false");
  else
    lua_pushstring(state, luaL_typename(state, 1));
  return 1;
}

/// Calls the function at index 1 with all values above it. Returns whether it succeeded.
bool try_call(lua_State* state) {
  const bool succeeded = lua_pcall(state, lua_gettop(state) - 1, LUA_MULTRET, 0) == 0;
  Sandbox::of(state).charge(succeeded ? 0 : steps_of_an_error);
  luaL_checkstack(state, 2, "too many results");
  return succeeded;
}

int return_with_status(lua_State* state, bool succeeded) {
  lua_pushboolean(state, succeeded ? 1 : 0);
  lua_insert(state, 1);
  return lua_gettop(state);
}

/// As in Redis, the error of a command is returned as a string.
int protected_call(lua_State* state) {
  luaL_checkany(state, 1);
  const bool succeeded = try_call(state);
  if (!succeeded && lua_istable(state, 1)) {
    lua_getfield(state, 1, "err");
    lua_remove(state, lua_isstring(state, 2) != 0 ? 1 : 2);
  }
  return return_with_status(state, succeeded);
}

/// Lua's xpcall runs the handler before it unwinds the stack. After an error raised by the hook that is inside the
/// hook, where no instructions are counted. This one unwinds first.
int protected_call_with_handler(lua_State* state) {
  luaL_checkany(state, 2);
  lua_settop(state, 2);
  lua_pushvalue(state, 1);
  const bool succeeded = lua_pcall(state, 0, LUA_MULTRET, 0) == 0;
  luaL_checkstack(state, 2, "too many results");
  lua_remove(state, 1);
  if (succeeded) {
    lua_remove(state, 1);
  } else {
    Sandbox::of(state).charge(steps_of_an_error);
    try_call(state);
    lua_settop(state, 1);
  }
  return return_with_status(state, succeeded);
}

/// Lua's own `pairs` returns a copy of `next` that is not charged. The upvalue is the wrapped one.
int iterate_pairs(lua_State* state) {
  luaL_checktype(state, 1, LUA_TTABLE);
  lua_settop(state, 1);
  lua_pushvalue(state, lua_upvalueindex(1));
  lua_insert(state, 1);
  lua_pushnil(state);
  return 3;
}

int check_key(lua_State* state) {
  lua_settop(state, 1);
  if (lua_istable(state, 1) || lua_isfunction(state, 1)) raise(state, "a table or a function cannot be a table key");
  return 1;
}

/// Charges for one comparison of table.sort. The upvalue is the script's order function, or nil.
int charged_less_than(lua_State* state) {
  Sandbox& sandbox = Sandbox::of(state);
  sandbox.charge(2 * sandbox.instruction_steps());
  if (lua_isnil(state, lua_upvalueindex(1))) {
    lua_pushboolean(state, lua_lessthan(state, 1, 2));
  } else {
    lua_pushvalue(state, lua_upvalueindex(1));
    lua_insert(state, 1);
    lua_call(state, 2, 1);
  }
  return 1;
}

/// The upvalue is the original function.
int charged_sort(lua_State* state) {
  lua_settop(state, 2);
  lua_pushcclosure(state, charged_less_than, 1);
  return lua_tocfunction(state, lua_upvalueindex(1))(state);
}

/// By repeated squaring, which is exact wherever the result is an integer below 2^53 or a power of two.
double exact_power(lua_State* state, double base, double exponent) {
  if (exponent == 0.5 && base >= 0) return square_root(base);
  if (exponent != std::floor(exponent) || std::abs(exponent) > 0x1p53)
    raise(state, "an exponent must be an integer or 0.5, because other powers differ between machines");
  double result = 1;
  for (auto bits = static_cast<std::uint64_t>(std::abs(exponent)); bits > 0; bits >>= 1U) {
    if ((bits & 1U) != 0) result *= base;
    base *= base;
  }
  return exponent < 0 ? 1 / result : result;
}

int math_power(lua_State* state) {
  lua_pushnumber(state, exact_power(state, luaL_checknumber(state, 1), luaL_checknumber(state, 2)));
  return 1;
}

/// Evaluates `a ^ POWER ^ b`. The upvalues are POWER and the exponent between the two calls.
int power_metamethod(lua_State* state) {
  const bool has_exponent = lua_rawequal(state, 1, lua_upvalueindex(1)) != 0;
  const int operand = has_exponent ? 2 : 1;
  if (lua_isnumber(state, operand) == 0)
    raise(state, fmt::format("attempt to perform arithmetic on a {} value", luaL_typename(state, operand)));
  if (has_exponent)
    lua_replace(state, lua_upvalueindex(2));
  else
    lua_pushnumber(state, exact_power(state, lua_tonumber(state, 1), lua_tonumber(state, lua_upvalueindex(2))));
  return 1;
}

int read_undefined_global(lua_State* state) {
  raise(state, fmt::format("Script attempted to access nonexistent global variable '{}'", string_argument(state, 2)));
}

int create_global(lua_State* state) { raise(state, "Attempt to modify a readonly table"); }

void set_function(lua_State* state, const char* name, lua_CFunction function) {
  lua_pushcfunction(state, function);
  lua_setfield(state, -2, name);
}

/// Opens one of Lua's libraries. Pushes its table, and above it a new table with the wrapped functions.
void push_library(lua_State* state, lua_CFunction open, std::span<const Wrapped> functions) {
  lua_pushcfunction(state, open);
  lua_call(state, 0, 1);
  lua_createtable(state, 0, static_cast<int>(2 * functions.size()));
  for (const Wrapped& function : functions) {
    lua_getfield(state, -2, function.name);
    lua_pushlightuserdata(state, const_cast<Wrapped*>(&function));
    lua_pushcclosure(state, call_wrapped, 2);
    lua_setfield(state, -2, function.name);
  }
}

/// Copies a field from the original library to the new one.
void keep_field(lua_State* state, const char* name) {
  lua_getfield(state, -2, name);
  lua_setfield(state, -2, name);
}

/// Pops what push_library() has pushed, and makes the new table a field of the one below.
void pop_library(lua_State* state, const char* name) {
  lua_setfield(state, -3, name);
  lua_pop(state, 1);
}

void add_string_library(lua_State* state) {
  push_library(state, luaopen_string, string_functions);
  set_function(state, "find", guarded<find_pattern>);
  set_function(state, "gmatch", guarded<iterate_pattern>);
  set_function(state, "gsub", guarded<replace_pattern>);
  set_function(state, "match", guarded<match_pattern>);
  // Methods, as in `text:find()`, come from the metatable of strings, which still refers to the original table.
  lua_pushliteral(state, "");
  lua_getmetatable(state, -1);
  lua_pushvalue(state, -3);
  lua_setfield(state, -2, "__index");
  lua_pop(state, 2);
  pop_library(state, "string");
}

void add_table_library(lua_State* state) {
  push_library(state, luaopen_table, table_functions);
  lua_getfield(state, -2, "sort");
  lua_pushcclosure(state, charged_sort, 1);
  lua_setfield(state, -2, "sort");
  pop_library(state, "table");
}

void add_math_library(lua_State* state) {
  push_library(state, luaopen_math, math_functions);
  keep_field(state, "huge");
  keep_field(state, "pi");
  set_function(state, "pow", math_power);
  pop_library(state, "math");
}

void add_rewrite_targets(lua_State* state) {
  set_function(state, key_check_name, check_key);
  lua_newtable(state);
  lua_createtable(state, 0, 1);
  lua_pushvalue(state, -2);
  lua_pushnil(state);
  lua_pushcclosure(state, guarded<power_metamethod>, 2);
  lua_setfield(state, -2, "__pow");
  lua_setmetatable(state, -2);
  lua_setfield(state, -2, power_name);
}

}  // namespace

void open_library(lua_State* state) {
  push_library(state, luaopen_base, base_functions);
  keep_field(state, "_VERSION");
  keep_field(state, "ipairs");
  lua_getfield(state, -1, "next");
  lua_pushcclosure(state, iterate_pairs, 1);
  lua_setfield(state, -2, "pairs");
  set_function(state, "pcall", protected_call);
  set_function(state, "tostring", to_string_without_address);
  set_function(state, "xpcall", protected_call_with_handler);
  add_string_library(state);
  add_table_library(state);
  add_math_library(state);
  add_rewrite_targets(state);
  lua_replace(state, LUA_GLOBALSINDEX);
  lua_pop(state, 1);
}

void close_globals(lua_State* state) {
  lua_createtable(state, 0, 2);
  set_function(state, "__index", guarded<read_undefined_global>);
  set_function(state, "__newindex", create_global);
  lua_setmetatable(state, LUA_GLOBALSINDEX);
}

}  // namespace orrery::keyspace::lua
