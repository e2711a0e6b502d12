// The meter: takes down what a system declares as its statistics, as it happens. Part of the world's value: a fork
// measures on.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/process/shared.hpp"
#include "sim/measure/statistics.hpp"
#include "sim/measure/takeovers.hpp"
#include "sim/plan/plan.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

class MeasureRecorder {
 public:
  explicit MeasureRecorder(std::shared_ptr<const Plan> plan);

  /// Call after every event that may have changed a node's status or observable state.
  void after(const World& world, const Director::Happening& happening);
  /// Call for each fact of an event, after after().
  void on_fact(const World& world, NodeId by, const Message& fact);
  /// By name, with all that has not ended as a lower bound.
  [[nodiscard]] std::map<std::string, Measurement> measurements(const World& world,
                                                                const Chunked<Duration>& fault_starts) const;
  /// One of them for a condition, by its place in System::measures. Of what has not ended, it has only vacancies and
  /// takeovers.
  [[nodiscard]] Measurement measurement(std::size_t index, Duration now) const;
  /// How often it has occurred, if it is counted. O(1).
  [[nodiscard]] std::optional<std::int64_t> count_of(std::size_t index) const;

 private:
  /// Of a node that facts are about.
  struct Since {
    bool down = false;
    bool was_reported = false;   // delay: since it last came back, so it may be suspected already when it goes down
    std::optional<Duration> at;  // delay: it went down, and no fact has told yet; spread: the first fact since
  };
  /// A value whose MeasureSpec::Start has come.
  struct Begun {
    NodeId node;
    Duration at{};
    OperationId operation{};
  };
  struct Series {
    Chunked<Measurement::Occurrence> occurrences;
    std::int64_t total = 0;  // of their values
    Unit unit = Unit::count;
    const RoleSpec* role = nullptr;  // vacancy: nobody in which
    std::vector<bool> holders;       // vacancy: by node, whether it serves in the role
    std::uint32_t held = 0;          // vacancy: how many are
    std::optional<Duration> since;   // vacancy: nobody is in the role any more, or there was no such fact since
    Duration per{};                  // delay, spread, gap: what is counted in; 0: time itself
    std::vector<Since> subjects;     // delay, spread, gap: by node
    std::map<std::pair<NodeId, NodeId>, std::optional<Duration>> pairs;  // gap: the last fact of whom about whom
    Takeovers takeovers;
    std::vector<Begun> begun;  // value: the latest of each node
  };
  void add_unfinished(const World& world, std::size_t index, Measurement& measurement) const;
  static void take_start(const MeasureSpec& spec, Series& series, const World& world, NodeId by, const Message& fact);
  static void take(const MeasureSpec& spec, Series& series, const World& world, NodeId by, const Message& fact);
  static void take_since(const MeasureSpec& spec, Series& series, Duration now, NodeId by, NodeId subject);
  static void take_hold(const MeasureSpec& spec, Series& series, const World& world, NodeId by, const Message& fact);
  static void look(const World& world, const MeasureSpec& spec, Series& series, NodeId node, bool is_fault);
  static void look_at_role(const World& world, const MeasureSpec& spec, Series& series, NodeId node, bool is_fault);
  static void look_at_holder(const World& world, Series& series, NodeId node);
  static void end_vacancy(Series& series, Duration now, NodeId by);

  std::shared_ptr<const Plan> plan_;
  std::vector<Series> series_;                               // by statistic of the system
  std::vector<std::size_t> looking_;                         // those that look at nodes, not at facts alone
  std::vector<std::pair<const Type*, std::size_t>> taking_;  // those that take facts, by type, then by place
};

}  // namespace orrery::sim
