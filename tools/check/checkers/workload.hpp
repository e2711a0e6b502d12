// The table of workloads, and the verdict on the operations of one.
#pragma once

#include <cstdint>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/history/model.hpp"
#include "tools/check/checkers/checkers.hpp"
#include "tools/check/checkers/coverage.hpp"

namespace orrery::checkers {

struct Workload {
  std::string_view name;
  Findings (*checker)(const Ops&, const Settings&);
  bool is_per_key;
  std::string_view observers;  ///< space-separated operations, of which one must succeed for a pass to mean anything
  std::string_view anomalies;  ///< space-separated: those that can be allowed, the most telling first
};

/// These throw FormatError, with the names that exist.
[[nodiscard]] const Workload& workload_named(std::string_view name);
[[nodiscard]] isolation::Model isolation_named(std::string_view name);
[[nodiscard]] const history::Model* object_model_named(std::string_view name);
/// `list` has names such as `queue.duplicated`, separated by commas or spaces, or is `none`.
[[nodiscard]] std::set<std::string> anomalies_named(std::string list);

struct Anomaly {
  std::string name;     ///< such as `set.lost`; empty without a workload
  std::string process;  ///< this and the evidence are those of the first case
  std::string evidence;
  std::uint64_t count = 0;
  bool is_allowed = false;
  bool is_certain = true;  ///< false: it rests on a result of a type that nobody wrote, which may be misprinted
  /// The operations of the first case: the one that shows it, and those that it contradicts.
  struct Cited {
    std::string process;
    Duration invoked, ended;  ///< history::no_time if unknown
  };
  std::vector<Cited> operations{};
  std::vector<std::string> keys{};  ///< their key, and the element or ID that the case is about

  [[nodiscard]] std::string text() const;
};

struct Report {
  std::string_view workload;
  std::uint64_t operations = 0;
  std::vector<Anomaly> anomalies{};
  std::string undecided{};  ///< these two as in Findings
  std::string caveat{};
  tools::HistoryCoverage coverage{};

  /// The first anomaly that is not allowed, or null.
  [[nodiscard]] const Anomaly* violation() const;
};

/// REQUIRES: the operations have passed check_form(), and are in the order of invocation.
[[nodiscard]] Report check(const Workload& workload, std::span<const Op> operations, const Settings& settings);

}  // namespace orrery::checkers
