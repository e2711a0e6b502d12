// Watchlist holds the conditions that are being waited for. A condition is reevaluated only when one of its inputs has
// changed, so an event's cost does not grow with the number of waiters. Each input (the value of a path, a count, who
// leads) is stored once. A condition that needs a certain fault or message type sleeps until that occurs.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/scripting/evaluate.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

class Watchlist {
 public:
  /// What an event may have changed about the nodes.
  struct News {
    bool faces = true;
    bool roles = true;
  };

  /// Registers `who` as waiting for the condition, which the plan owns. REQUIRES: `who` was never added before.
  void add(std::uint32_t who, const Condition& condition);
  /// Unregisters a waiter.
  void remove(std::uint32_t who);
  [[nodiscard]] bool empty() const { return waiting_ == 0; }

  /// Call once after every event. Returns the waiters whose condition may have changed, in ascending order. A condition
  /// that is true only during one event is false for all waiters that are not returned.
  [[nodiscard]] std::vector<std::uint32_t> concerned(const Evaluator& evaluator, const Plan& plan, const RunState& run,
                                                     const Director::Happening& happening, const News& news);

 private:
  using Readers = std::vector<std::uint32_t>;
  struct Entry {
    const Condition* condition = nullptr;  ///< null: it does not wait
    bool asleep = true;  ///< something that it depends on has not happened, so it watches nothing else
  };
  struct MessageReaders {
    const MessageAtom* atom = nullptr;
    Readers who{};
  };
  /// A reader that compares the value with a number is notified when the value reaches, leaves or crosses that number.
  /// Other readers are notified of every change.
  struct ValueReader {
    std::uint32_t who;
    std::optional<std::int64_t> bound;
  };
  struct Source {
    enum class Changes : std::uint8_t { with_roles, with_faces, any_time };
    Changes changes{};
    const Expression* expression = nullptr;  ///< null: whether `literal` is true
    const ConditionLiteral* literal = nullptr;
    std::vector<PathValue> last{};
    bool is_known = false;  ///< `last` is up to date
    std::vector<ValueReader> readers{};
    std::uint32_t removed = 0;  ///< the value of removed_ when former waiters were last pruned
  };

  [[nodiscard]] bool waits(std::uint32_t who) const { return entries_[who].condition != nullptr; }
  void read(std::uint32_t who, const Condition& condition, const Plan& plan);
  void read_moments(std::uint32_t who, const Condition& condition);
  void read_value(std::uint32_t who, Source source, const std::string& text, std::optional<std::int64_t> bound);
  void gather(Readers& readers, Readers& concerned) const;
  void wake(const Readers& told, const Evaluator& evaluator, const Plan& plan, const RunState& run);
  void look(Source& source, const Evaluator& evaluator, Readers& concerned) const;

  std::vector<Entry> entries_;  // by who
  std::uint32_t waiting_ = 0;
  std::uint32_t removed_ = 0;
  Readers fresh_;  // since the last event
  Readers of_every_event_;
  std::map<std::string_view, Readers> of_names_;  // by the id of a fault or an operation
  std::map<std::string_view, Readers> of_facts_;  // by type
  std::map<std::string, MessageReaders> of_messages_;
  std::map<std::string, std::uint32_t> places_;  // index into sources_, by text
  std::vector<Source> sources_;
};

}  // namespace orrery::sim
