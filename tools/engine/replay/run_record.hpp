// Records what a later replay is compared with: a run's digests along the way, and the host's files that it uses.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "tools/engine/executor/executor.hpp"
#include "tools/engine/replay/origin.hpp"

namespace orrery::tools {

class RunRecord final : public Output, private sim::Observer {
 public:
  enum class Inputs : bool { skipped, logged };
  explicit RunRecord(Inputs inputs) : logs_inputs_(inputs == Inputs::logged) {}

  [[nodiscard]] const std::vector<RunCheckpoint>& checkpoints() const { return checkpoints_; }
  [[nodiscard]] const InputLog& inputs() const { return inputs_; }

  [[nodiscard]] sim::Observer& start(const sim::Plan& plan, Sender sender) override;
  void finish(const sim::RunResult& result) override;
  void receive(std::string_view bytes) override;

 private:
  void on_event(const sim::World& world, const sim::Event& event) override;

  bool logs_inputs_;
  std::vector<RunCheckpoint> checkpoints_;
  InputLog inputs_;
  // In the child:
  std::optional<Sender> sender_;
  std::uint64_t next_event_ = 1;
};

/// Runs a scenario as `orrery run` does, and fills in what `origin` says about the run.
sim::RunResult record_run(const sim::Plan& plan, RunRecord& record, SavedOrigin& origin);

/// Writes `text`, a failing scenario that was made from `like`, with its origin and its manifest. The run is recorded
/// unless it is a hang or a crash of its process, or needs options to fail. Throws BadInput.
void save_failure(const std::filesystem::path& path, const std::string& text, const scenario::Scenario& like,
                  OriginalScenario original);

}  // namespace orrery::tools
