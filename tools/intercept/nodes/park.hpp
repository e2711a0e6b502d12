// The state that all programs of one simulation share. Nothing is created until the first one boots.
#pragma once

#include <map>
#include <memory>
#include <vector>

#include "algorithms/process/system.hpp"
#include "tools/intercept/linux/scheduler/processor.hpp"
#include "tools/intercept/nodes/node.hpp"

namespace orrery::programs {

/// See System::load_images. Throws tools::BadInput.
[[nodiscard]] Texts load_images(const SystemSetup& setup);

class Park {
 public:
  /// `talk` sets Config::talks. Throws OptionError.
  Park(const SystemSetup& setup, bool talk, const Limits& limits = {});
  Park(const Park&) = delete;
  Park& operator=(const Park&) = delete;
  ~Park();

  [[nodiscard]] const Config& config() const { return config_; }
  [[nodiscard]] RunNotes& notes() { return notes_; }
  [[nodiscard]] ClientAnswers& answers() { return answers_; }
  [[nodiscard]] Coordinator& coordinator() { return coordinator_; }
  /// Null if the node does not run a program.
  [[nodiscard]] Machine* machine(NodeId node);
  /// REQUIRES: the node runs a program, and this Park outlives the returned Node.
  [[nodiscard]] std::unique_ptr<Node> boot(NodeId node) {
    for (const auto& [other, plan] : config_.plans)  // the first boot chooses among the test commands of all images
      if (!plan.test_commands.empty()) static_cast<void>(machine(other));
    return std::make_unique<Node>(config_, NodeOutput(config_, node, patterns_, notes_), *machine(node), coordinator_,
                                  changes_);
  }
  /// At the end of the run: raises doubts about the drivers, test commands, records and exec faults that did not reach
  /// their end.
  void review_unfinished_work(const WorldView& world);

 private:
  void review_execs();

  Config config_;
  std::vector<LinePattern> patterns_;
  RunNotes notes_{config_};
  ClientAnswers answers_{config_};
  Coordinator coordinator_{config_, answers_, notes_};
  RestartChanges changes_{config_, coordinator_};
  Processor processor_;
  Folders folders_;
  std::map<NodeId, Machine> machines_;  // destroyed first
};

}  // namespace orrery::programs
