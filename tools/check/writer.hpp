// Writes the history of a run in our own format (history-formats.md), as the run goes: what `orrery check` then judges
// and explains. A file has one model: that of the first call; objects of other ones are left out.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "sim/plan/plan.hpp"
#include "sim/world/observer.hpp"
#include "tools/check/printed_entries.hpp"

namespace orrery::tools {

class HistoryWriter final : public sim::Observer {
 public:
  /// Takes whole lines.
  using Sink = std::function<void(std::string_view line)>;

  /// REQUIRES: the plan's system has a model of its history. `plan` must outlive it.
  HistoryWriter(const sim::Plan& plan, Sink sink) : plan_(plan), sink_(std::move(sink)) {}
  /// Nothing comes any more.
  void finish();

  void on_invoke(const sim::World& world, NodeId client, const orrery::Operation& operation) override;
  void on_finish(const sim::World& world, NodeId client, const Finish& finish) override;
  void on_fact(const sim::World& world, NodeId node, const Message& fact) override;
  void on_fault(const sim::World& world, const FaultNote& note) override;

 private:
  void write(const std::string& line);
  void begin(std::string_view model);
  /// A process has one operation at a time, so those that overlap are by "c1", "c1.2", "c1.3" and so on.
  [[nodiscard]] std::string idle_process(std::string_view client) const;

  const sim::Plan& plan_;
  Sink sink_;
  std::optional<PrintedEntries> printed_;
  bool has_settings_ = false;  ///< the options of workloads have been written
  std::string_view model_;     ///< empty: nobody has called yet
  std::string before_;         ///< lines of that time
  /// The process of each operation that is a call of the model and has not ended.
  std::map<OperationId, std::string> open_;
  std::set<std::string> busy_;  ///< those processes
};

}  // namespace orrery::tools
