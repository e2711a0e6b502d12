// The report of `orrery check` on a history, as text and as JSON.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "sim/history/explain.hpp"
#include "sim/history/weaker.hpp"
#include "tools/check/etcd_report.hpp"
#include "tools/check/reader.hpp"
#include "tools/check/transactions_report.hpp"
#include "tools/check/workload_files.hpp"
#include "tools/engine/verdict/tally.hpp"
#include "tools/report/results/report_json.hpp"

namespace orrery::tools {

struct CheckedHistory {
  std::string file;
  ReadHistory read;
  history::Verdict verdict = history::Verdict::yes;
  std::vector<std::string> undecided;  ///< objects on which the checker gave up
  std::uint64_t configurations = 0;
  std::optional<history::Explanation> explanation;
  std::vector<std::pair<std::string, history::WeakerVerdict>> weaker;  ///< by name; only if asked for
  std::uint64_t wall_ns = 0;                                           ///< reading included
  std::vector<std::string> decides;  ///< the assumptions behind "not linearizable", as sentences without a period
  /// Set for an etcd report. Then `read` has only remarks, and no history or model.
  std::optional<JudgedEtcd> etcd;
  /// Set for a history of transactions. It replaces all members above except the file and the time.
  std::optional<CheckedTransactions> transactions{};
  /// Set for a history of workloads, likewise.
  std::optional<CheckedWorkloads> workloads{};
  std::string split_object{};  ///< of the whole file, as checkers::Recorder has it
  Tally tally{};
};

/// A file that could not be read as a history.
struct UnreadableHistory {
  std::string file;
  std::string why;
};

/// `linearizable`, `not linearizable`, `unknown`.
[[nodiscard]] std::string verdict_word(history::Verdict verdict);
/// The verdict line, without a newline: file, verdict, model and size.
[[nodiscard]] std::string line_of(const CheckedHistory& checked);
// Remarks below the verdict, possibly none: what was skipped or looks wrong, and where the checker gave up.
[[nodiscard]] std::string remarks_of(const CheckedHistory& checked);
/// Why the history is not linearizable, the relevant operations, and the assumptions behind the verdict.
[[nodiscard]] std::string explanation_of(const CheckedHistory& checked);
[[nodiscard]] std::string weaker_of(const CheckedHistory& checked);
[[nodiscard]] Tally tally_of_history(const CheckedHistory& checked);
/// Those of all histories together.
[[nodiscard]] Tally joined_tally(std::span<const CheckedHistory> histories,
                                 const std::vector<UnreadableHistory>& unreadable);
/// `orrery.check/1`.
[[nodiscard]] Json check_report(const std::vector<CheckedHistory>& histories,
                                const std::vector<UnreadableHistory>& unreadable = {});

}  // namespace orrery::tools
