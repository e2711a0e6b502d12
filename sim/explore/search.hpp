// Search holds the model checker's visited set, each state's parent, and the queue of states to expand. States are
// stored only as digests. A visited state takes 8 bytes in a table and 8 for its parent and choice; a queued state
// takes 4 more.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <limits>
#include <memory_resource>
#include <optional>
#include <span>
#include <vector>

#include "algorithms/process/enum_names.hpp"
#include "sim/explore/number_table.hpp"
#include "sim/explore/paths.hpp"

namespace orrery::explore {

enum class Order : std::uint8_t {
  breadth,  ///< breadth-first: the first failing run is a shortest one
  depth,    ///< depth-first: continue from the state found last
  novelty,  ///< states with a new combination of observable states first, then their successors, and so on
  walks,    ///< random walks: not exhaustive, and implemented in walks.hpp rather than by Search
};

/// States to be expanded.
struct Job {
  std::vector<std::uint32_t> states;
  std::vector<std::uint32_t> depths;
  Paths paths;
  std::uint32_t queue = 0;  ///< the queue that they came from
};

class Search {
 public:
  /// `most_depth` limits the length of runs. Per-state storage is allocated from `memory`.
  Search(Order order, std::uint32_t most_depth, std::uint64_t root_digest, std::pmr::memory_resource& memory);

  /// The maximum number of outstanding jobs. A caller that respects it and returns jobs in order finds the same states
  /// in the same order with any number of processes.
  [[nodiscard]] std::uint32_t most_jobs_out(std::uint32_t processes) const {
    return order_ == Order::breadth ? 3 * processes - 2 : 4;
  }
  /// Returns nullopt if no state is queued until a job returns. `room`: a rough limit on the number of new states.
  [[nodiscard]] std::optional<Job> next_job(std::uint64_t room = std::numeric_limits<std::uint64_t>::max());
  /// Accepts the result of the oldest outstanding job.
  void take(const Job& job, const Expansion& expansion);

  /// The path of a failing run, if one has been found.
  [[nodiscard]] const std::optional<std::vector<Choice>>& failure() const { return failure_; }
  [[nodiscard]] std::uint64_t states() const { return counts_.states; }
  [[nodiscard]] std::uint64_t waiting() const { return counts_.states - counts_.expanded; }
  [[nodiscard]] std::uint64_t transitions() const { return counts_.transitions; }
  /// How many transitions were skipped because another interleaving of the same moves was explored.
  [[nodiscard]] std::uint64_t left_out() const { return counts_.left_out; }
  [[nodiscard]] std::uint64_t events() const { return counts_.events; }
  [[nodiscard]] CheckerUse checkers() const { return counts_.checkers; }
  /// Whether some run would have gone on beyond `most_depth`.
  [[nodiscard]] bool cut_short() const { return counts_.too_deep > 0; }
  /// The number of states found at each depth.
  [[nodiscard]] std::span<const std::uint64_t> levels() const { return levels_; }
  [[nodiscard]] std::uint64_t bytes() const;
  /// Whether the state numbers are exhausted.
  [[nodiscard]] bool is_full() const { return counts_.states > 0xf000'0000U || costs_.size() > 0xf0'0000U; }

  /// Serializes the search in pieces. REQUIRES: no job is outstanding.
  void save(const std::function<void(std::span<const std::byte>)>& write) const;
  /// Resumes a saved search. `read` fills a piece or throws. REQUIRES: both searches have the same order and root.
  void load(const std::function<void(std::span<std::byte>)>& read);

 private:
  struct Origin {
    std::uint32_t parent = 0;
    Choice choice = 0;
  };
  struct Counts {
    std::uint64_t states = 0;
    std::uint64_t expanded = 0;
    std::uint64_t transitions = 0;
    std::uint64_t left_out = 0;
    std::uint64_t events = 0;
    std::uint64_t too_deep = 0;
    CheckerUse checkers{};
  };
  static constexpr std::uint32_t block = 1U << 16U;  // origins per allocation

  [[nodiscard]] const Origin& origin(std::uint32_t state) const { return origins_[state / block][state % block]; }
  void insert(std::uint64_t key);
  [[nodiscard]] bool is_covered(const Successor& successor) const;
  void add(std::uint64_t digest, Costs used, Origin origin, std::uint32_t depth, std::uint32_t queue);
  [[nodiscard]] std::uint32_t queue_for(const Successor& successor, const Job& job);
  void grow();
  [[nodiscard]] std::uint64_t states_in_job(std::uint64_t room) const;
  [[nodiscard]] Job take_waiting(std::uint64_t room);

  Order order_;
  std::uint32_t most_depth_;
  Counts counts_;
  std::pmr::vector<std::uint64_t> seen_;  // open addressing; 0: free
  std::vector<Costs> costs_;              // the distinct budget usages, in order of appearance
  NumberTable places_of_costs_;
  std::pmr::vector<std::pmr::vector<Origin>> origins_;
  std::pmr::vector<std::pmr::deque<std::uint32_t>> waiting_;  // queues, highest priority first
  std::vector<std::uint64_t> looks_;                          // novelty: a hashed bitmap of the looks seen so far
  std::vector<std::uint64_t> levels_;
  std::optional<std::vector<Choice>> failure_;
};

/// The depth up to which a breadth-first search has checked all runs, given its levels and its number of queued states.
[[nodiscard]] std::uint64_t whole_depth(std::span<const std::uint64_t> levels, std::uint64_t waiting);

}  // namespace orrery::explore
