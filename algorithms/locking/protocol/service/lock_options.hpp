// What a world of a replicated lock service is set to.
#pragma once

#include <memory>
#include <span>
#include <vector>

#include "algorithms/locking/protocol/service/recipe.hpp"
#include "algorithms/process/options.hpp"
#include "algorithms/process/system.hpp"
#include "algorithms/raft/options.hpp"

namespace orrery::locking {

/// Products whose own values an option can take.
enum class LockPreset : std::uint8_t { none, consul_1 };
inline constexpr std::array<std::string_view, 2> lock_preset_names{"none", "consul-1"};
constexpr std::span<const std::string_view> names_of(LockPreset) { return lock_preset_names; }

struct LockOptions {
  raft::Options raft;
  Duration ttl = std::chrono::seconds(3);
  Duration renew = std::chrono::seconds(1);
  Ratio drift_factor{10'000'000};
  Duration lock_delay = Duration(0);
  bool reentrant = false;
  bool deadlock_detection = false;
  bool fencing = true;
  bool check_before_write = false;
  std::uint32_t first_token = 1;
  Duration patience = std::chrono::seconds(10);
  Duration grace = Duration(0);
  Duration checkpoint = Duration(0);
  RecipeKind recipe = RecipeKind::sequence;  ///< of the kind `session-lock`
  LockPreset preset = LockPreset::none;      ///< likewise
};

/// The two kinds of service: one with a table of locks, and one with a table of keys, of which recipes make locks.
enum class LockService : std::uint8_t { table, keys };

[[nodiscard]] std::span<const OptionSpec> lock_option_specs(LockService service);
/// Throws OptionError when the options contradict each other.
void check_options(const LockOptions& options);

/// How long a client relies on its session: the time to live, less the allowance for clock drift.
[[nodiscard]] inline Duration believed_of(const LockOptions& options) {
  constexpr std::int64_t billion = 1'000'000'000;
  return share_of(options.ttl, {billion - options.drift_factor.parts_per_billion});
}

struct ServiceRules;

/// What one node knows before it starts; never changes.
struct LockConfig {
  LockOptions options;
  std::shared_ptr<const ServiceRules> rules;
  std::shared_ptr<const Recipe> recipe;
  std::vector<NodeId> servers;
  NodeId storage = no_node;

  [[nodiscard]] Duration believed() const { return believed_of(options); }
};

}  // namespace orrery::locking
