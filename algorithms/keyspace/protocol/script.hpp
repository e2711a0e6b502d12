// The interface of the Lua interpreter, which lua/ implements. The result of a
// script, including whether it exceeds a limit, depends only on its source, its arguments and the replies to its calls.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::keyspace {

// Every member must stop a script at the same point, also when it replays an old log. So these limits, and the cost in
// steps of each operation, are part of the log's format.
inline constexpr std::int64_t script_steps_max = 5'000'000;
inline constexpr std::size_t script_memory_max = 64U << 20U;
inline constexpr std::size_t script_source_max = 256U << 10U;

/// The cost of copying or reading a string once.
[[nodiscard]] constexpr std::int64_t steps_for_bytes(std::size_t bytes) {
  return static_cast<std::int64_t>(bytes / 16);
}

inline constexpr std::string_view no_such_script = "NOSCRIPT No matching script. Please use EVAL.";
inline constexpr std::string_view too_many_steps =
    "ERR the script exceeded the limit of 5000000 steps and had no effect";
inline constexpr std::string_view too_much_memory =
    "ERR the script exceeded the limit of 64 MiB of memory and had no effect";

struct ScriptCall {
  std::string_view source;
  std::string_view digest;
  std::span<const std::string> keys;
  std::span<const std::string> arguments;
  /// Executes a request of `redis.call`, and returns its RESP2 reply. It may deduct steps.
  std::function<std::string(std::vector<std::string>& words)> execute;
};

struct ScriptResult {
  std::string reply;  ///< in RESP2, but a script may also return the types that RESP3 adds
  bool exceeded_limit = false;
};

/// The SHA-1 digest in lower-case hexadecimal.
[[nodiscard]] std::string script_digest(std::string_view source);
/// Returns an error reply if the script is not valid.
[[nodiscard]] std::optional<std::string> compile_error(std::string_view source);
/// Runs a script, and deducts its cost from `steps`. REQUIRES: it has no compile_error().
[[nodiscard]] ScriptResult run_script(const ScriptCall& call, std::int64_t& steps);

}  // namespace orrery::keyspace
