// The requests and replies of a test's clients, on which all of Maelstrom's verdicts are based.
#pragma once

#include <chrono>
#include <cstdint>
#include <limits>
#include <vector>

#include "algorithms/process/claim.hpp"
#include "tools/intercept/maelstrom/messages.hpp"
#include "tools/intercept/maelstrom/options.hpp"

namespace orrery::maelstrom {

/// An incomplete read is a violation only if the nodes have had this long to converge. Maelstrom waits twice as long; a
/// scenario may read sooner.
inline constexpr Duration time_to_agree = std::chrono::seconds(5);

/// A time plus a sequence number, which orders events that happen at the same time.
struct Moment {
  std::uint64_t order = std::numeric_limits<std::uint64_t>::max();
  Duration at = Duration::max();
};

struct Asked {  // NOLINT(bugprone-exception-escape): JSON moves without throwing
  OperationId id;
  NodeId client;
  Message command;
  Moment invoked;
  bool in_trouble = false;  ///< a final read during faults, or less than time_to_agree after them
  Moment ended{};
  Outcome outcome = Outcome::unknown;
  Value answer{};  ///< of one that ended ok

  [[nodiscard]] bool has_ended() const { return ended.at != Duration::max(); }
  [[nodiscard]] bool is_ok() const { return outcome == Outcome::ok; }
};

class History {
 public:
  /// The config outlives it.
  explicit History(const Config& config) : config_(&config) {}

  void invoke(const WorldView& world, Duration now, NodeId client, const Operation& operation);
  void finish(Duration now, const Finish& end);

  /// The operations in the order of their invocation, except `final` operations that send no request.
  [[nodiscard]] const std::vector<Asked>& operations() const { return operations_; }
  /// Whether there was a `final` for each node, and all have ended.
  [[nodiscard]] bool is_over() const { return finals_ >= config_->servers.size() && open_finals_.empty(); }
  /// Whether nothing is known of some node's final state.
  [[nodiscard]] bool has_failed_final_read() const;

 private:
  const Config* config_;
  std::vector<Asked> operations_;
  std::uint64_t moments_ = 0;
  std::uint64_t finals_ = 0;
  std::vector<OperationId> open_finals_;
};

}  // namespace orrery::maelstrom
