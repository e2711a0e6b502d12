// The operations and the workload with which scenarios send Redis commands to the keyspace.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/keyspace/scenario/client.hpp"
#include "algorithms/process/system.hpp"

namespace orrery::keyspace {

/// The command of an operation: a request as request_text() writes it. It is one string so that traces show it, and a
/// minimized scenario can repeat it.
struct RedisLine {
  std::string text;
  ORRERY_DESCRIBE(RedisLine, text);
};

/// A script that the model can predict. Each takes two keys and one argument.
struct SampleScript {
  std::string_view name;
  std::string_view source;
};
inline constexpr std::array<SampleScript, 5> sample_scripts{{
    {"acquire", "return redis.call('set', KEYS[1], ARGV[1], 'nx', 'px', 80)"},
    {"release", "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0"},
    {"extend",
     "local left = redis.call('pttl', KEYS[1]) "
     "return left > 0 and redis.call('pexpire', KEYS[1], math.min(left, 500) + 50)"},
    {"fail_halfway", "redis.call('set', KEYS[1], ARGV[1]) return redis.call('incr', KEYS[2])"},
    {"exceed_limit", "redis.call('set', KEYS[1], ARGV[1]) redis.call('del', KEYS[2]) pcall(string.rep, 'x', 2^30)"},
}};

[[nodiscard]] std::vector<OperationSpec> redis_operations();
[[nodiscard]] WorkloadSpec redis_workload();

/// As an operation is written, with a sample script's name for its source.
[[nodiscard]] std::string request_text(const RedisRequest& request);
/// The inverse of request_text(). Throws OperationError.
[[nodiscard]] RedisRequest request_in(std::string_view text);
/// Such as `OK`, `nil` or `[1 a]`.
[[nodiscard]] std::string replies_text(const RedisReplies& replies);

}  // namespace orrery::keyspace
