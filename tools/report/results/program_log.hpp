// The log of a run of unmodified binaries: their output in simulated-time order, interleaved with faults and with the
// data that their disks lose. Messages that are JSON lines are logged too.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "algorithms/process/remarks.hpp"
#include "sim/plan/plan.hpp"
#include "sim/world/observer.hpp"

namespace orrery::tools {

/// For a terminal: `node | line`, with the names padded to one width.
[[nodiscard]] std::vector<std::string> last_lines_text(std::span<const Remarks::Output> outputs);

class ProgramLog final : public sim::Observer {
 public:
  /// Receives the log, one complete line at a time.
  using Sink = std::function<void(std::string_view line)>;

  /// `plan` outlives it.
  ProgramLog(const sim::Plan& plan, Sink sink) : plan_(plan), sink_(std::move(sink)) {}

  void on_event(const sim::World& world, const sim::Event& event) override;
  void on_send(const sim::World& world, sim::SendId send, sim::Link link, const Message& message,
               sim::SendId copy_of) override;
  void on_fact(const sim::World& world, NodeId node, const Message& fact) override;
  void on_fault(const sim::World& world, const FaultNote& note) override;
  void on_violation(const sim::World& world, const sim::Violation& violation) override;

 private:
  /// `mark`: | before what a program has printed, * before what happens to it, > and < before its messages.
  void write(const sim::World& world, NodeId node, char mark, std::string_view text) const;

  const sim::Plan& plan_;
  Sink sink_;
};

}  // namespace orrery::tools
