// Rewrites a script to remove the two sources of nondeterminism that are built into Lua's virtual machine.
//
// A table or function that is used as a key is hashed by its address, which would decide the order of `pairs` and when
// tables grow. So `t[k]` becomes `t[KEY(k)]`, where KEY raises an error for such a key.
//
// The operator `^` calls pow(), whose last bit differs between C libraries. So `a^b` becomes `a^POWER^b`, where POWER
// is a table with a __pow metamethod. The operator is right-associative, so the metamethod receives b and then a.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace orrery::keyspace::lua {

/// A script must not contain a name that starts with this, so it cannot replace the two globals.
inline constexpr std::string_view reserved_prefix = "__orrery";
inline constexpr const char* key_check_name = "__orrery_key";
inline constexpr const char* power_name = "__orrery_power";

struct Rewritten {
  std::string source;  ///< with the same line numbers
  std::uint64_t longest_literal = 0;
  bool uses_reserved_name = false;
};

/// REQUIRES: Lua 5.1 can compile `source`.
[[nodiscard]] Rewritten rewrite(std::string_view source);

}  // namespace orrery::keyspace::lua
