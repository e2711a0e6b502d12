// The second child differs from the first only in its fatal milestone.
#include "tools/engine/executor/supervised_search.hpp"

#include <cstdint>

#include <fmt/format.h>

#include "algorithms/process/nondeterminism.hpp"
#include "tools/base/console/failure.hpp"

namespace orrery::tools {

ProcessLimits event_limits(std::chrono::milliseconds time) {
  return {.time = time, .captures_stdout = true, .times_events = true};
}

std::string supervised_search(const std::function<std::string()>& search, const ProcessLimits& limits) {
  std::string result;
  const auto attempt = [&](std::uint64_t fatal_milestone) {
    const auto work = [&](Channel& parent) {
      sim::crash_context->fatal_milestone = fatal_milestone;
      parent.send('r', search());
    };
    return supervise(
        work, [&](char, std::string_view bytes) { result = bytes; }, limits);
  };
  const std::optional<Death> death = attempt(0);
  if (!death) return result;
  const std::string how = fmt::format("{}\n{}", death->how, death->output);
  if (death->at.doing == sim::CrashContext::Doing::nothing) throw Defect("the process of the search died: " + how);
  if (death->at.milestones == 0) throw BadInput("the run fails before the search begins: " + how);
  if (attempt(death->at.milestones))
    throw Nondeterminism(
        "the code is not deterministic: it ended its process, and at another point when the search was repeated: " +
        how);
  return result;
}

}  // namespace orrery::tools
