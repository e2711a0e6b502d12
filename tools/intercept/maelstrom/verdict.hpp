// Checks a history by the rules of Maelstrom's checker for the workload, and reports the result with Maelstrom's names.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/check/checkers/checkers.hpp"
#include "tools/intercept/maelstrom/history.hpp"

namespace orrery::maelstrom {

/// In the order of claim_infos().
enum class Claim : std::uint8_t {
  well_formed,
  initialises,
  replies_fit,
  no_storm,
  echoes,
  unique_ids,
  nothing_lost,
  converges,
  counter_in_bounds,
  offsets_agree,
  offsets_in_order,
  records_kept,
  isolation,
  available,
  values_written,
};

struct Ruling {
  Claim claim;
  NodeId client = no_node;
  std::string evidence{};  ///< empty if the property holds
};

struct Verdict {  // NOLINT(bugprone-exception-escape): JSON moves without throwing
  Value summary;  ///< its member `valid?` is true, false or ":unknown"; texts that begin with a colon are keywords
  std::vector<Ruling> rulings;
};

/// The property that needs the final reads, if the workload has one.
[[nodiscard]] std::optional<Claim> final_property_of(Workload workload);

/// For final reads that prove nothing: withdraws the rulings that `property` holds. A violation stays.
void leave_undecided(Verdict& verdict, Claim property, std::string_view why);

/// For an unfinished history, reports only violations that no later operation can undo.
[[nodiscard]] Verdict verdict_on(const Config& config, const History& history);
/// Whether the fraction of successful operations meets the option `availability`.
[[nodiscard]] Verdict verdict_on_availability(const Config& config, const History& history);

/// Operations in the form of the shared checkers, each with the request that it stands for.
class CheckedOps {
 public:
  /// The config and the requests must outlive it.
  explicit CheckedOps(const Config& config) : config_(config) {}

  /// Leaves the key, value and result to the caller. The reference is valid until the next call.
  checkers::Op& add(const Asked& asked, const char* name);
  [[nodiscard]] checkers::Ops ops() const { return checkers::pointers_to(ops_); }
  /// REQUIRES: `op` is one of ops().
  [[nodiscard]] const Asked& origin(const checkers::Op* op) const {
    return *origins_[static_cast<std::size_t>(op - ops_.data())];
  }

 private:
  const Config& config_;
  std::vector<checkers::Op> ops_;
  std::vector<const Asked*> origins_;
};

// By workload: verdict_sets.cpp, verdict_logs.cpp, verdict_transactions.cpp.
[[nodiscard]] Verdict verdict_on_set(const Config& config, const History& history);
[[nodiscard]] Verdict verdict_on_logs(const Config& config, const History& history);
[[nodiscard]] Verdict verdict_on_transactions(const Config& config, const History& history);

}  // namespace orrery::maelstrom
