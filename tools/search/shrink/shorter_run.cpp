// A short scenario can still have a long run, in which most events are heartbeats while a timeout runs out. This pass
// changes the system's options, including those that the file leaves at their defaults, so that less happens.
#include <cstddef>
#include <cstdint>
#include <vector>

#include "tools/search/shrink/option_changes.hpp"
#include "tools/search/shrink/passes.hpp"

namespace orrery::tools {
namespace {

/// Takes the first other value of the option that shortens the run notably.
void change_option(Reduction& reduction, const OptionSpec& option, const orrery::OptionValues& current) {
  const std::vector<Json> values = other_values(option, current);
  const auto file_at = [&](std::size_t i) { return with_option(reduction.file(), option, values[i]); };
  reduction.take_first(values.size(), file_at, {.seeds = 2, .events_percent = 85});
}

}  // namespace

void pass::shorten_run(Reduction& reduction) {
  const Recorded& recorded = reduction.task().recorded;
  if (!may_change_timing(reduction)) return;
  const auto is_done = [&] { return reduction.is_over() || reduction.current().is_short(); };
  const bool was_minimal = reduction.current().minimal;
  for (std::uint64_t before = ~std::uint64_t{0}; reduction.current().events() < before && !is_done();) {
    before = reduction.current().events();
    remove_nodes(reduction);
    const orrery::OptionValues current =
        plan_with_seed(*recorded.plan.system, reduction.file(), reduction.current().seed).system_setup.options;
    for (const OptionSpec& option : recorded.plan.system->options)
      if (!is_done()) change_option(reduction, option, current);
    if (is_list_of_steps(reduction.file())) continue;
    if (reduction.current().events() == before && !is_quiet(reduction.file())) continue;
    start_faults_earlier(reduction);
    lower_load(reduction);
    reduction.take(with_early_end(reduction, reduction.file()));
  }
  reduction.set_minimal(was_minimal);
}

}  // namespace orrery::tools
