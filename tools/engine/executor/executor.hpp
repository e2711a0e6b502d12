// The executor makes runs in a supervised process. It takes a spec and outputs, and every output describes the very run
// whose result is returned. A run that kills its process has a result like any other: a crash or a hang.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/scenario/load.hpp"
#include "tools/engine/executor/run_here.hpp"
#include "tools/engine/executor/run_spec.hpp"
#include "tools/engine/executor/supervision.hpp"

namespace orrery::tools {

/// Something that is made from a run, such as a trace or a log. One half observes the run in the child process and
/// sends what it sees; the other half receives that in the caller's process. They share no state.
class Output {
 public:
  class Sender {
   public:
    Sender(Channel& channel, char kind) : channel_(&channel), kind_(kind) {}
    void send(std::string_view bytes) const { channel_->send(kind_, bytes); }
    void flush() const { channel_->flush(); }

   private:
    Channel* channel_;
    char kind_;
  };

  Output() = default;
  Output(const Output&) = delete;
  Output& operator=(const Output&) = delete;
  virtual ~Output() = default;

  // In the child:
  /// Returns the observer for the run. `plan` lives until finish() returns.
  [[nodiscard]] virtual sim::Observer& start(const sim::Plan& plan, Sender sender) = 0;
  virtual void finish(const sim::RunResult& /*result*/) {}

  // In the caller's process:
  virtual void receive(std::string_view bytes) = 0;
  /// The run killed its process, so finish() was not called.
  virtual void on_death(const Death& /*death*/, const sim::RunResult& /*result*/) {}
};
using Outputs = std::vector<Output*>;

struct Execution {
  sim::RunResult result;
  std::optional<sim::PctReport> pct{};
  std::optional<Death> death{};  ///< the run killed its process; `result` has only the place and the cause
};

/// The plan of the run with this index, from 0. In some scenarios each seed draws its own parameters.
[[nodiscard]] sim::Plan plan_of_run(const scenario::Scenario& scenario, std::uint32_t index);

/// All runs of a scenario.
struct Batch {
  const scenario::Scenario* scenario;
  RunSpec first;      ///< the other runs have the next seeds
  Outputs outputs{};  ///< of the first run
};

struct BatchOptions {
  bool verify = false;         ///< repeat each run in the same process, and compare
  bool stop_at_first = false;  ///< end a batch after a run that is not as expected
};

class Executor {
 public:
  explicit Executor(ProcessLimits limits = {}) : limits_(std::move(limits)) {}

  /// `plan` is the scenario of `spec`, loaded. After an interrupt the result has `interrupted` set. Throws OptionError.
  Execution run(const sim::Plan& plan, const RunSpec& spec, const Outputs& outputs = {}) const;

  /// Repeats a run for further outputs. Throws Nondeterminism if it is not the run of `first`.
  Execution rerun(const sim::Plan& plan, const RunSpec& spec, const Fingerprint& first, const Outputs& outputs) const;

  /// Makes the runs of the batches in order. Calls `done` after each run and `goes_on` after each batch; the next batch
  /// starts only once that has returned true. The runs share a process until one kills it. Stops after an interrupt.
  void run_batches(std::span<const Batch> batches, const BatchOptions& options,
                   const std::function<void(Execution)>& done, const std::function<bool()>& goes_on) const;
  /// The same for one batch without outputs.
  void run_all(const scenario::Scenario& scenario, const RunSpec& first, const BatchOptions& options,
               const std::function<void(Execution)>& done) const;

 private:
  Execution run_one(const sim::Plan& plan, const RunSpec& spec, const Outputs& outputs,
                    const std::optional<Fingerprint>& first) const;

  ProcessLimits limits_;
};

}  // namespace orrery::tools
