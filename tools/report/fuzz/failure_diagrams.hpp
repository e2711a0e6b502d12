// Draws the failures that a campaign has saved. The component `diagrams` defines it.
#pragma once

#include <filesystem>
#include <string>

#include "tools/engine/fuzz/fuzz_listener.hpp"

namespace orrery::tools {

/// Both functions repeat the failing run, so call them in a worker process.
class FailureDiagrams {
 public:
  virtual ~FailureDiagrams() = default;

  /// Throws BadInput without Graphviz.
  virtual void draw(const SavedFailure& saved, const std::filesystem::path& path) const = 0;

  /// Writes the page of `orrery why` for a minimized failure. Returns nothing if the run passes, or else a JSON object:
  /// `decided` is a sentence, `page` the name of the file, and `why_not` the reason if `page` is empty.
  [[nodiscard]] virtual std::string explain(const SavedFailure& saved, const std::filesystem::path& path,
                                            bool links_to_web_page) const = 0;
};

/// Throws NotBuilt.
[[nodiscard]] const FailureDiagrams& failure_diagrams();

}  // namespace orrery::tools
