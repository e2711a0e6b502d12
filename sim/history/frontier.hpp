// Checking as it goes: the set of all configurations that can explain the events so far. A configuration is a state and
// which of the open operations have taken effect; what returned is forgotten, so memory depends on how many operations
// are open, not on how long the history is. Operations take effect just in time: at a return, those orders of open
// operations are tried that end with the one that returns (Lowe, "Testing for linearizability", 2017, section 5).
//
// Besides the two savings of search.hpp, a configuration is dropped if another differs from it only by having used less
// of the operations of unknown outcome: it can do all that the first one can. And if the one that returns leaves
// nothing of the state before it, an operation of unknown outcome is tried before it only where that may lead to a
// state that some result asks for: what nobody saw need not have happened. A return that forgets nothing waits, as long
// as there is one place for the operation, for the next one that does: then it is known what was seen.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "sim/history/model.hpp"
#include "sim/history/search.hpp"

namespace orrery::history {

/// Operations of unknown outcome, by their slots.
using MayBits = std::array<std::uint64_t, 3>;

struct Configuration {
  State state = 0;
  std::uint64_t must = 0;  ///< open operations that will return: those that have taken effect
  MayBits may{};           ///< those of unknown outcome, likewise
};

/// Configurations, each once and none that another one makes superfluous.
class ConfigurationSet {
 public:
  /// False: one that can do as much is there already.
  bool insert(const Configuration& configuration);
  void clear();
  [[nodiscard]] std::size_t size() const { return items_.size(); }
  [[nodiscard]] bool empty() const { return items_.empty(); }
  Configuration& operator[](std::size_t index) { return items_[index]; }
  const Configuration& operator[](std::size_t index) const { return items_[index]; }
  void swap(ConfigurationSet& other) noexcept;

 private:
  struct Bucket {
    std::uint32_t epoch = 0;
    std::uint32_t head = 0;
  };
  [[nodiscard]] Bucket& bucket_of(const Configuration& configuration);
  void make_table(std::size_t buckets);

  static constexpr std::size_t few = 8;  // so many are found quickest by looking at each

  std::vector<Configuration> items_;
  std::vector<std::uint32_t> next_;  // of the same bucket
  std::vector<Bucket> table_;        // its first buckets_ are in use; those of another epoch are empty
  std::size_t buckets_ = 0;
  std::uint32_t epoch_ = 0;
};

class Frontier {
 public:
  static constexpr std::uint32_t must_max = 64;
  static constexpr std::uint32_t may_max = 64 * std::tuple_size_v<MayBits>;
  static constexpr int waiting_most = 16;  ///< a return waits only while no more are open
  static constexpr std::uint32_t no_slot = 0xffff'ffffU;

  /// `limit`: of configurations looked at for each return.
  Frontier(const Model& model, State initial, std::uint64_t limit = 50'000);

  /// Events come in the order of the history; that of an operation is known whole when it is invoked. REQUIRES: it did
  /// not fail, is normalized and, of unknown outcome, does not only read. Returns the slot under which it returns, if
  /// it does.
  std::uint32_t invoke(const Operation& operation, Values& values);
  /// Another limit from here on.
  void set_limit(std::uint64_t limit) { limit_ = limit; }
  /// The operation in this slot returns.
  void finish(std::uint32_t slot, Values& values);
  /// no: there is no order; unknown: it gave up, and events pass it by.
  [[nodiscard]] Verdict standing() const { return standing_; }
  [[nodiscard]] const ConfigurationSet& configurations() const { return now_; }
  /// Those that were looked at for the last return, and lacked something that had returned.
  [[nodiscard]] const ConfigurationSet& tried() const { return level_; }
  /// The states that the operation in this slot can have found, after its return made the standing `no`.
  [[nodiscard]] std::vector<State> states_tried(std::uint32_t slot) const;
  /// From now on configurations() are all that there are: nothing is left out because nobody saw it.
  void keep_all() { exact_ = true; }
  [[nodiscard]] std::uint64_t looked_at() const { return looked_at_; }
  /// Moves to another table of values.
  void move_to(const Values& from, Values& to);

 private:
  struct Slot {
    Operation operation;
    std::uint64_t earlier = 0;  // bits of those that returned before it was invoked
    std::uint64_t elder = 0;    // bits of twins that have to come first, among the same kind of slots
    MayBits elder_may{};
  };
  void give_up();
  /// Marks those that only observe and can take effect.
  void take_effect_at_once(Configuration& configuration, Values& values) const;
  void try_all(const Configuration& configuration, std::uint64_t targets, Values& values);
  enum class Effort : std::uint8_t {
    one_way,    ///< until one is found, with only those operations of unknown outcome that a result shows
    asked_for,  ///< without what nobody saw
    all,
  };
  /// Fills then_ with what now_ can become by the return of this operation, if any, and of those that wait. False: it
  /// looked at too many.
  bool explore(std::uint64_t returning, Effort effort, Values& values);
  /// Goes on from then_, in all of which these operations have their place.
  void close(std::uint64_t over);
  /// Finds the states that are asked for from here on, and whether they are all that matters.
  void find_goals(const Configuration& configuration, Values& values);
  /// Whether the state may lead to one that matters.
  [[nodiscard]] bool is_on_the_way(State state, const Values& values) const;
  /// It is one of then_ if it has all `targets`, else one to go on from.
  void reach(const Configuration& configuration, std::uint64_t targets);
  void close_used();

  const Model* model_;
  std::uint64_t limit_;
  Verdict standing_ = Verdict::yes;
  MayBits open_may_{};
  std::uint64_t open_must_ = 0;
  std::uint64_t observers_ = 0;  // of the open ones that will return, those that only observe
  std::uint64_t overdue_ = 0;    // of the open ones those that returned, and whose place was left for later
  MayBits swaps_{};              // of the open ones of unknown outcome, those that ask for one state
  std::vector<State> goals_;
  bool only_goals_ = false;
  bool exact_ = false;
  std::uint64_t looked_at_ = 0;
  std::vector<Slot> must_;
  std::vector<Slot> may_;
  ConfigurationSet now_;
  ConfigurationSet then_;
  ConfigurationSet level_;
};

/// The whole of it at once: as search(), without an order.
[[nodiscard]] Found advance(std::span<const Operation> operations, const Model& model, State initial, Values& values,
                            std::uint64_t limit, std::uint64_t limit_of_all = ~std::uint64_t{0});

}  // namespace orrery::history
