// The search is breadth-first, so the counterexample that it shows is a shortest one.
#include "tools/teach/web/core/futures.hpp"

#include <limits>
#include <memory_resource>
#include <optional>
#include <vector>

#include "sim/explore/expander.hpp"
#include "sim/explore/search.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "sim/scenario/load.hpp"
#include "tools/base/input/formatting.hpp"
#include "tools/engine/explore/frozen.hpp"
#include "tools/engine/shrink/act_steps.hpp"

namespace orrery::web {

nlohmann::ordered_json futures_json(const sim::Plan& plan, const std::string& text, std::uint32_t steps, Duration at,
                                    std::uint64_t most_states) {
  constexpr std::uint64_t memory = std::uint64_t{256} << 20U;
  const auto original = scenario::parse_json(text);
  nlohmann::ordered_json file = tools::frozen_at(original, plan, steps, at);
  const std::vector<const System*> systems{plan.system};
  const sim::Plan frozen = scenario::load(plan.file, file.dump(), systems).front();
  const sim::World world = tools::frozen_world(frozen, frozen.steps.size());
  const explore::Budget budget =
      tools::budget_of(original.value("explore", nlohmann::ordered_json::object()), world, {});

  explore::Expander expander(world, budget, explore::equivalence_of(world, budget, false), memory);
  explore::Search search(explore::Order::breadth, std::numeric_limits<std::uint32_t>::max(), expander.root_digest(),
                         *std::pmr::new_delete_resource());
  while (!search.failure() && search.states() < most_states) {
    const std::optional<explore::Job> job = search.next_job();
    if (!job) break;
    search.take(*job, expander.expand(job->paths));
  }
  nlohmann::ordered_json json{{"states", search.states()},
                              {"all", !search.failure() && search.waiting() == 0},
                              {"depth", explore::whole_depth(search.levels(), search.waiting())},
                              {"size", tools::size_text(world, budget)}};
  if (!search.failure()) return json;
  const std::vector<explore::Act> acts = expander.acts_of(*search.failure());
  for (const explore::Act& act : acts) file["steps"].push_back(tools::step_for(frozen, act));
  file["name"] = "Counterexample from: " + plan.name;
  file.erase("about");
  json["bad"] = {{"steps", acts.size()}, {"event", world.events()}, {"text", tools::formatted(plan.file, file.dump())}};
  return json;
}

}  // namespace orrery::web
