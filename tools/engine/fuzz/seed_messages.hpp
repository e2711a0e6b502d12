// What a campaign and its workers send each other. Both are the same program, so the values travel as raw bytes.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

#include "sim/search/guided.hpp"
#include "tools/engine/verdict/record.hpp"

namespace orrery::campaign {

struct SeedJob {
  std::uint64_t scenario = 0;  ///< its position in the campaign
  sim::Attempt attempt{};
};

struct SeedAnswer {
  SeedRecord record{};
  std::chrono::nanoseconds wall_time{};
};

[[nodiscard]] std::string bytes_of(SeedJob job);
[[nodiscard]] std::string bytes_of(SeedAnswer answer);
/// REQUIRES: `bytes` comes from bytes_of() in this program.
[[nodiscard]] SeedJob seed_job_in(std::string_view bytes);
[[nodiscard]] SeedAnswer seed_answer_in(std::string_view bytes);

}  // namespace orrery::campaign
