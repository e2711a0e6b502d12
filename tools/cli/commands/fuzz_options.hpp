// The options of a campaign, from the command line or from the journal of a resumed campaign. The journal stores every
// option that affects what the campaign runs, finds or returns. It does not store --json, -q and -v.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/base/console/arguments.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/input/strategy_words.hpp"
#include "tools/engine/executor/worker_pool.hpp"
#include "tools/engine/fuzz/journal/journal.hpp"

namespace orrery::tools {

/// The options as given. An empty value means that the option was not given.
struct FuzzOptions {
  Selection selection;
  std::string seeds;
  std::optional<std::uint64_t> base;
  StrategyWords strategy;
  std::string time;
  std::optional<std::uint64_t> jobs;
  std::string shard;
  std::string out;
  std::string resume;
  std::string known;
  std::string summary;
  std::string csv;
  std::optional<std::uint64_t> max_failures;
  std::string seed_time;
  std::optional<std::uint64_t> seed_events;
  std::optional<std::uint64_t> seed_memory;
  std::optional<std::uint64_t> explore;
  std::optional<std::uint64_t> branch;
  std::string shrink_time;
  std::optional<bool> no_shrink;
  std::optional<bool> require_sometimes;
  bool no_baseline = false;
  bool json = false;
};

/// Adds all of these options to a command's argument parser.
void add_fuzz_options(Arguments& command, FuzzOptions& into);

[[nodiscard]] std::chrono::milliseconds seed_time_of(const FuzzOptions& options);
[[nodiscard]] std::chrono::milliseconds shrink_time_of(const FuzzOptions& options);

/// The per-seed limits that the command line sets.
[[nodiscard]] std::vector<std::string> limit_words(const FuzzOptions& options);
/// The options that do not identify the campaign, and may change when it is resumed.
[[nodiscard]] std::vector<std::string> setting_words(const FuzzOptions& options);

/// Fills unset `options` from the resumed campaign, which has run for `spent` so far. A new --time counts from now.
void take_over(FuzzOptions& options, const campaign::JournalHead& head, std::chrono::milliseconds spent);

/// For the processes that run the seeds. Throws BadInput.
[[nodiscard]] WorkerLimits worker_limits(const FuzzOptions& options);

}  // namespace orrery::tools
