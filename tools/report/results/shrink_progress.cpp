// Progress goes to stderr, so that stdout is the same however long minimizing takes.
#include "tools/report/results/shrink_progress.hpp"

#include <fmt/format.h>

#include "sim/plan/backend.hpp"
#include "tools/base/console/text.hpp"

namespace orrery::tools {

void ShrinkProgress::watch(ShrinkRequest& request, const Overrides& overrides) {
  request.progress = [this](std::string_view what) { show(what); };
  if (console_.verbosity < 0 || !sim::backend_of(*request.scenario->system).runs_binaries) return;
  RunSpec spec = static_cast<const RunSpec&>(request);
  spec.source.overrides = overrides;
  request.found = [this, command = reproduction_command(spec)](std::string_view failure) {
    line_.print(fmt::format("{}\nto replay it with its log while it is being minimized: {} --log run.log",
                            visible_lines(failure), command));
  };
}

void ShrinkProgress::show(std::string_view what) {
  if (line_.is_due()) line_.show(what);
}

}  // namespace orrery::tools
