// The known failures of `fuzz --known`. They are reported, but do not fail the campaign until they have been fixed.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/base/input/loading.hpp"
#include "tools/engine/fuzz/campaign.hpp"
#include "tools/engine/fuzz/fuzz_listener.hpp"
#include "tools/engine/signature/cause.hpp"
#include "tools/engine/verdict/report.hpp"

namespace orrery::tools {

class KnownFailures {
 public:
  /// An empty `folder` means no known failures. `limits` apply to the processes that rerun saved files. Throws
  /// BadInput.
  KnownFailures(const std::string& folder, WorkerLimits limits, TargetLoader load, FuzzListener& listener);

  /// Whether the failure matches a saved one that still fails. If the saved one was fixed, a different bug violates the
  /// property, so this warns and returns false.
  [[nodiscard]] bool has(const campaign::Failure& failure);
  /// Marks the groups that have at least one known signature, besides those that a simpler one of the group explains.
  void mark(campaign::Report& report);
  /// Lists the saved failures that were rechecked. The first shard also rechecks those that no seed has matched.
  void list_files(campaign::Report& report);
  /// If a seed of unmodified binaries has ended at a known violation, repeats it without the properties of all known
  /// ones. A later violation becomes a warning of the record, and no failure, because the known bug may have caused it.
  /// For the process of a seed.
  void look_past(const scenario::Scenario& scenario, const campaign::CampaignLimits& limits,
                 campaign::SeedRecord& record) const;

 private:
  struct Kept {
    std::string file;
    std::set<std::string> groups;  ///< its `origin.group` and its file name, which is the group id unless renamed
    std::string claim{};
    std::optional<campaign::FailureCause> cause{};  ///< if it has one, the ids do not count

    [[nodiscard]] bool matches(const campaign::Failure& failure) const;
    [[nodiscard]] bool has_property_of(const campaign::Failure& failure) const;
  };
  struct Rechecked {
    bool is_fixed = false;
    std::optional<Kept> replayed{};  ///< with the signature of its replay, for a file that records no cause
  };
  [[nodiscard]] static std::vector<Kept> kept_below(const std::string& folder);
  [[nodiscard]] const Rechecked& rechecked(const std::string& file);

  std::vector<Kept> kept_;
  WorkerLimits limits_;
  TargetLoader load_;
  FuzzListener& listener_;
  std::map<std::string, Rechecked> rechecked_;  // by file
};

}  // namespace orrery::tools
