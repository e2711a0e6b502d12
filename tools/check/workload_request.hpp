// The options of `orrery check` for workloads, and their effect on how a file is read.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "tools/check/workload_files.hpp"

namespace orrery::tools {

/// As on the command line; empty if not given.
struct WorkloadArguments {
  std::string name;
  std::string allow;
  std::string total;

  /// The option's name; empty if none was given.
  [[nodiscard]] std::string_view first_given() const;
};

struct WorkloadRequest {
  const checkers::Workload* workload = nullptr;
  std::optional<std::set<std::string>> allowed{};
  std::optional<std::int64_t> total{};
  std::optional<isolation::Model> isolation{};
};

/// Throws BadInput.
[[nodiscard]] WorkloadRequest workload_request_from(const WorkloadArguments& arguments,
                                                    std::optional<isolation::Model> level);

/// Returns nothing if the file is for the checkers of linearizability or isolation. Throws BadInput.
[[nodiscard]] std::optional<WorkloadFile> read_workloads(std::string_view name, std::string_view text,
                                                         const ReadingOptions& options, const WorkloadRequest& request);

}  // namespace orrery::tools
