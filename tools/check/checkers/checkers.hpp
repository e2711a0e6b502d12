// The checker of each workload. It takes operations that have passed check_form(). While a history is still
// growing, it reports only anomalies that no later entry can undo.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "algorithms/isolation/models.hpp"
#include "tools/check/checkers/operation.hpp"

namespace orrery::checkers {

struct Settings {
  isolation::Model isolation = isolation::strict_serializable;
  std::set<std::string> allowed{};  ///< such as `queue.duplicated`
  bool is_complete = true;          ///< false: the history may still grow
};

struct Finding {  // NOLINT(bugprone-exception-escape): JSON moves without throwing
  std::string anomaly;
  const Op* op;  ///< the operation that shows it
  std::string evidence;
  Ops others{};  ///< the operations that it contradicts
  Json value{};  ///< the element or ID that it is about, if there is one
};

struct Findings {
  std::vector<Finding> found{};
  std::string undecided{};           ///< why finding nothing proves nothing; empty if it does
  std::string caveat{};              ///< what a pass leaves open; it has no measured numbers
  std::string ambiguity{};           ///< why some operations were left out
  bool has_nothing_to_lose = false;  ///< no write was acknowledged, so other keys may decide instead

  void add(std::string anomaly, const Op& op, std::string evidence, Ops others = {}, Json value = {}) {
    found.push_back({std::move(anomaly), &op, std::move(evidence), std::move(others), std::move(value)});
  }
};

// These take the operations on one key.
[[nodiscard]] Findings check_bank(const Ops& ops, const Settings& settings);
[[nodiscard]] Findings check_counter(const Ops& ops, const Settings& settings);
[[nodiscard]] Findings check_lock(const Ops& ops, const Settings& settings);
[[nodiscard]] Findings check_queue(const Ops& ops, const Settings& settings);
[[nodiscard]] Findings check_register(const Ops& ops, const Settings& settings);
[[nodiscard]] Findings check_set(const Ops& ops, const Settings& settings);
[[nodiscard]] Findings check_unique_ids(const Ops& ops, const Settings& settings);

// These take the operations on all keys.
[[nodiscard]] Findings check_log(const Ops& ops, const Settings& settings);
[[nodiscard]] Findings check_transactions(const Ops& ops, const Settings& settings);

}  // namespace orrery::checkers
