// Shows the shrinker's progress: one line that is rewritten on a terminal, and an occasional line in a log.
#pragma once

#include <chrono>
#include <string_view>

#include "tools/base/console/console.hpp"
#include "tools/base/console/progress.hpp"
#include "tools/engine/shrink/shrink.hpp"

namespace orrery::tools {

class ShrinkProgress {
 public:
  /// In a log, lines are at least `interval` apart, and the first comes after that time.
  explicit ShrinkProgress(Console& console, std::chrono::milliseconds interval = std::chrono::seconds(10))
      : console_(console), line_(console, {.in_log = interval}) {}

  /// Makes the request report here. Minimizing unmodified binaries takes a while, so their failure and the command that
  /// replays it are printed first. `overrides` are those of the command line.
  void watch(ShrinkRequest& request, const Overrides& overrides);
  void show(std::string_view what);
  void clear() { line_.clear(); }

 private:
  Console& console_;
  StatusLine line_;
};

}  // namespace orrery::tools
