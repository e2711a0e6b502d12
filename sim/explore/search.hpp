// Search: which states have been seen, how each was come to, and which are expanded next. It knows states by their
// digests alone: one that was seen takes 8 bytes in a table and 8 for its parent and choice, one that waits 4 more.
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
  breadth,  ///< short runs first: the first that fails is a shortest one
  depth,    ///< on from the last state that was found
  novelty,  ///< first the states whose faces have never been seen together, then those one move behind them ...
  walks,    ///< no search through all states, and none that Search makes: walks.hpp
};

/// States to be expanded.
struct Job {
  std::vector<std::uint32_t> states;
  std::vector<std::uint32_t> depths;
  Paths paths;
  std::uint32_t queue = 0;  ///< in which they waited
};

class Search {
 public:
  /// `most_depth`: no longer runs are tried. What grows with the states takes its memory from `memory`.
  Search(Order order, std::uint32_t most_depth, std::uint64_t root_digest, std::pmr::memory_resource& memory);

  /// So many jobs may be out at once. Whoever keeps to that, and brings them back in their order, finds the same states
  /// in the same order with any number of processes.
  [[nodiscard]] std::uint32_t most_jobs_out(std::uint32_t processes) const {
    return order_ == Order::breadth ? 3 * processes - 2 : 4;
  }
  /// Nothing: no state waits, until a job comes back. `room`: about so many more states are wanted at most.
  [[nodiscard]] std::optional<Job> next_job(std::uint64_t room = std::numeric_limits<std::uint64_t>::max());
  /// What came of the oldest job that is out.
  void take(const Job& job, const Expansion& expansion);

  /// The path of a run that fails; nothing: none has been found.
  [[nodiscard]] const std::optional<std::vector<Choice>>& failure() const { return failure_; }
  [[nodiscard]] std::uint64_t states() const { return counts_.states; }
  [[nodiscard]] std::uint64_t waiting() const { return counts_.states - counts_.expanded; }
  [[nodiscard]] std::uint64_t transitions() const { return counts_.transitions; }
  /// Of those: how many were not followed, since another order of the same moves had been.
  [[nodiscard]] std::uint64_t left_out() const { return counts_.left_out; }
  [[nodiscard]] std::uint64_t events() const { return counts_.events; }
  /// Whether some run would have gone on beyond `most_depth`.
  [[nodiscard]] bool cut_short() const { return counts_.too_deep > 0; }
  /// By depth: how many states were found there.
  [[nodiscard]] std::span<const std::uint64_t> levels() const { return levels_; }
  [[nodiscard]] std::uint64_t bytes() const;
  /// No more states have a number.
  [[nodiscard]] bool is_full() const { return counts_.states > 0xf000'0000U || costs_.size() > 0xf0'0000U; }

  /// All of it as bytes, piece by piece. REQUIRES: no job is out.
  void save(const std::function<void(std::span<const std::byte>)>& write) const;
  /// Goes on where that one was. `read` fills a piece, or throws. REQUIRES: both have the same order and root.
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
  };
  static constexpr std::uint32_t block = 1U << 16U;  // origins in one piece of memory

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
  std::vector<Costs> costs_;              // each that a state has used, as they came
  NumberTable places_of_costs_;
  std::pmr::vector<std::pmr::vector<Origin>> origins_;
  std::pmr::vector<std::pmr::deque<std::uint32_t>> waiting_;  // the first that has any comes first
  std::vector<std::uint64_t> looks_;                          // novelty: a bit for each that was seen, by its hash
  std::vector<std::uint64_t> levels_;
  std::optional<std::vector<Choice>> failure_;
};

/// Of a search by breadth with these levels, of whose states so many wait: all runs of up to so many moves are judged.
[[nodiscard]] std::uint64_t whole_depth(std::span<const std::uint64_t> levels, std::uint64_t waiting);

}  // namespace orrery::explore
