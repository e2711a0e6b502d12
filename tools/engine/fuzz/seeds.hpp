// Which seeds a campaign runs, in which order, and which of them are this machine's.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/engine/verdict/report.hpp"

namespace orrery::campaign {

/// The seeds of a campaign, each once. Copyable.
class Seeds {
 public:
  /// `A..B` (both included), `A,B,C`, both mixed; a number N: N seeds from `base` on; `A..`: endless(A). Throws
  /// tools::BadInput.
  [[nodiscard]] static Seeds parse(std::string_view text, std::uint64_t base);
  /// All seeds from `base` on.
  [[nodiscard]] static Seeds endless(std::uint64_t base);

  /// The seed at a position; nothing: there are no more.
  [[nodiscard]] std::optional<std::uint64_t> at(std::uint64_t position) const;
  /// How many; nothing: they have no end.
  [[nodiscard]] std::optional<std::uint64_t> size() const;
  /// As parse() reads it, with ranges where they were ranges: `1..5000`; `7..` without an end.
  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  struct Range {
    std::uint64_t first;
    std::uint64_t count;  // 0: without an end
  };
  std::vector<Range> ranges_;
  std::string text_;
};

/// The value of an environment variable, or null.
using Environment = std::function<const char*(const char* name)>;

/// `I/N`, `auto` or `auto/N`. `auto` takes the index from the first of these that is set: SLURM_ARRAY_TASK_ID (with
/// _MIN, _MAX, _STEP and _COUNT; a task that is alone needs N and is the shard of its own number, and of more than
/// three with gaps between them nobody knows which is which), JOB_COMPLETION_INDEX of Kubernetes (counted from 0, so N
/// must be given), CI_NODE_INDEX and CI_NODE_TOTAL of GitLab. Throws tools::BadInput.
[[nodiscard]] Shard parse_shard(std::string_view text, const Environment& environment);

/// How many of a campaign's seeds are the shard's.
[[nodiscard]] inline std::uint64_t seeds_of_shard(const Shard& shard, std::uint64_t all) {
  return all < shard.index ? 0 : (all - shard.index) / shard.of + 1;
}

/// The position in Seeds of this shard's seed number `mine`, counted from 0.
[[nodiscard]] inline std::uint64_t position_of(const Shard& shard, std::uint64_t mine) {
  return mine * shard.of + (shard.index - 1);
}

}  // namespace orrery::campaign
