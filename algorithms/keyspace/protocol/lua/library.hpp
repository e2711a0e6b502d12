// The part of Lua's standard library that scripts may use: what is deterministic, cannot reach the machine, and has a
// cost that can be charged.
#pragma once

#include <lua.hpp>

namespace orrery::keyspace::lua {

/// Replaces the state's globals with the permitted functions. REQUIRES: the state belongs to a Sandbox.
void open_library(lua_State* state);
/// From now on it is an error to read or create an undefined global, as in Redis.
void close_globals(lua_State* state);

}  // namespace orrery::keyspace::lua
