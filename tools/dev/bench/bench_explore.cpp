// The whole search of a small Raft, by sim/explore and by the plain search.
#include <algorithm>
#include <limits>
#include <memory_resource>
#include <optional>

#include <fmt/format.h>

#include "algorithms/catalog.hpp"
#include "sim/explore/expander.hpp"
#include "sim/explore/search.hpp"
#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"
#include "tools/dev/bench/bench.hpp"
#include "tools/dev/bench/plain_search.hpp"

namespace orrery::bench {
namespace {

struct Searched {
  std::uint64_t states = 0;
  std::uint64_t bytes = 0;
  double seconds = 0;
  bool holds = false;
};

Searched search_whole(const sim::World& root, const explore::Budget& budget) {
  Searched searched;
  searched.seconds = seconds([&] {
    explore::Expander expander(root, budget, explore::equivalence_of(root, budget, false), std::uint64_t{2} << 30U,
                               explore::Reduction::sleep_sets);
    explore::Search search(explore::Order::breadth, std::numeric_limits<std::uint32_t>::max(), expander.root_digest(),
                           *std::pmr::new_delete_resource());
    while (const std::optional<explore::Job> job = search.next_job()) search.take(*job, expander.expand(job->paths));
    searched.holds = !search.failure();
    searched.states = search.states();
    searched.bytes = search.bytes();
  });
  ENSURE(searched.holds);
  return searched;
}

}  // namespace

void bench_explore(std::vector<Figure>& figures) {
  const sim::Plan plan =
      scenario::load("explore.json", R"({"name": "three servers", "pace": "steps", "randomness": "quiet",
    "system": {"kind": "raft", "nodes": 3}, "check": ["raft"], "steps": [{"freeze": true}]})",
                     catalog())
          .front();
  sim::World root = sim::make_world(plan, 1);
  root.freeze();
  root.dismiss_director();
  explore::Budget budget;
  budget.terms = 1;
  const Searched small = search_whole(root, budget);
  PlainResult plain;
  const double plain_seconds = seconds([&] { plain = plain_search(root, budget, true, 3'000'000); });
  ENSURE(plain.exhausted);
  const double own_seconds = median_of_7([&] { return search_whole(root, budget).seconds; });
  figures.push_back({"3 servers, 1 term, 1 entry: the plain search takes", plain_seconds / own_seconds, "times as long",
                     fmt::format("{:.3g} s against {:.3g}", plain_seconds, own_seconds), 50});
  figures.push_back({"  and has", static_cast<double>(plain.states) / static_cast<double>(small.states),
                     "times as many states", fmt::format("{} against {}", plain.states, small.states), 10});
  figures.push_back({"  new states", static_cast<double>(small.states) / own_seconds, "a second",
                     fmt::format("the naive search: {:.0f}", static_cast<double>(plain.states) / plain_seconds),
                     300'000});
  budget.most = budget.most.with(explore::Cost::timers, 2);
  const Searched large = search_whole(root, budget);
  figures.push_back({"the same with 2 heartbeats: new states", static_cast<double>(large.states) / large.seconds,
                     "a second", fmt::format("{} states", large.states), std::nullopt});
  figures.push_back({"  memory of one that was seen",
                     static_cast<double>(large.bytes) / static_cast<double>(large.states), "bytes",
                     "plus 4 bytes while the state is queued", 32, false});
}

}  // namespace orrery::bench
