// The main measurements as a line for one run, and as a table with a row for each variant and sweep point of a file.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "tools/engine/verdict/measurements.hpp"
#include "tools/engine/verdict/report.hpp"
#include "tools/report/results/shown_runs.hpp"

namespace orrery::tools {

struct MeasuredRow {
  std::string file;
  std::string scenario;
  std::string variant;
  TestVerdict verdict{};
  bool has_violation = false;  ///< expected or not
  std::uint64_t runs = 0;
  Measurements measurements;
  bool is_partial = false;  ///< as in the tally

  /// Its value of a swept path.
  [[nodiscard]] std::optional<std::string> setting(const std::string& path) const;
};

[[nodiscard]] std::vector<MeasuredRow> rows_of(std::span<const ShownRuns> results);
[[nodiscard]] std::vector<MeasuredRow> rows_of(const campaign::Report& report);
[[nodiscard]] std::vector<std::string> swept_paths_of(std::span<const MeasuredRow> rows);
/// The rows of each file that has any samples. REQUIRES: those of one file are adjacent.
[[nodiscard]] std::vector<std::span<const MeasuredRow>> tables_among(std::span<const MeasuredRow> rows);

/// `outage 1.42s, latency 3.1ms (median; p99 5ms, max 1.42s)`. Empty if there are no samples.
[[nodiscard]] std::string measurement_line(const Measurements& measurements);

/// Aligned lines for a terminal, and below them notes on what is missing.
[[nodiscard]] std::vector<std::string> table_lines(std::span<const MeasuredRow> rows);
[[nodiscard]] std::string table_markdown(std::span<const MeasuredRow> rows);

}  // namespace orrery::tools
