// Lua's pattern matching (Lua 5.1 Reference Manual, §5.4.1), with every step charged to the Sandbox. Lua's own matcher
// cannot be interrupted, and a short pattern can make it backtrack for years.
#pragma once

#include <lua.hpp>

namespace orrery::keyspace::lua {

int find_pattern(lua_State* state);     ///< string.find
int match_pattern(lua_State* state);    ///< string.match
int iterate_pattern(lua_State* state);  ///< string.gmatch
int replace_pattern(lua_State* state);  ///< string.gsub

}  // namespace orrery::keyspace::lua
