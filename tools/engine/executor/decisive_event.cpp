#include "tools/engine/executor/decisive_event.hpp"

#include "tools/engine/executor/nondeterminism.hpp"
#include "tools/engine/executor/run_here.hpp"

namespace orrery::tools {

std::optional<sim::Decision> find_decisive_event(const sim::Plan& plan, std::uint64_t seed,
                                                 const sim::FutureLimits& limits) {
  try {
    return sim::decided(plan, seed, limits);
  } catch (const sim::RerunDiffers& differs) {
    throw_nondeterminism(plan, spec_of(plan, seed), {differs.first.digest, differs.first.events},
                         Fingerprint{differs.again.digest, differs.again.events});
  }
}

}  // namespace orrery::tools
