// Takes the place of lua/ in a build without Lua 5.1.
#include "algorithms/keyspace/protocol/script.hpp"

namespace orrery::keyspace {
namespace {

constexpr const char* script_in_the_log =
    "the cluster's log contains a Lua script, but this build of Orrery has no Lua: install liblua5.1-0-dev, rebuild, "
    "and restart this member with the same data directory";

}  // namespace

bool has_lua() { return false; }

std::optional<std::string> compile_error(std::string_view) { throw LuaMissing(script_in_the_log); }

ScriptResult run_script(const ScriptCall&, std::int64_t&) { throw LuaMissing(script_in_the_log); }

}  // namespace orrery::keyspace
