// The options of the system "transactions". The options of its Raft are nested under `raft`.
#include "algorithms/transactions/protocol/options.hpp"

#include <algorithm>
#include <utility>

namespace orrery::transactions {

[[gnu::cold]] const std::vector<OptionSpec>& option_specs() {
  static const std::vector<OptionSpec> specs = [] {
    std::vector<OptionSpec> all{
        option("isolation", &Options::isolation,
               "the isolation level: which snapshot reads see, and what a commit validates")
            .local_to("clients")
            .needing("clients"),
        option("think", &Options::think, "how long a client waits after each read of a transaction")
            .local_to("clients")
            .needing("clients")
            .sensible(percent_of(1, "raft.election_timeout"), multiple_of(1, "raft.election_timeout"))
            .or_zero()};
    std::vector<OptionSpec> of_raft(raft::option_specs().begin(), raft::option_specs().end());
    std::erase_if(of_raft, [](const OptionSpec& spec) { return spec.name == "reads" || spec.name == "members"; });
    for (OptionSpec& spec : of_raft)  // there are no lease reads and no operators
      if (spec.name == "drift_bound" || spec.name == "voters_min") spec.needs = "never";
    for (OptionSpec& spec : options_within("raft", &Options::raft, std::move(of_raft))) all.push_back(std::move(spec));
    return all;
  }();
  return specs;
}

}  // namespace orrery::transactions
