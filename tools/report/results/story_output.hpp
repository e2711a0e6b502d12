// The summary of what happened in a run (run_story.hpp), as an output of the executor.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "tools/engine/executor/executor.hpp"
#include "tools/report/results/run_story.hpp"

namespace orrery::tools {

class StoryOutput final : public Output {
 public:
  /// Empty if the run killed its process.
  [[nodiscard]] const std::vector<RunStory::Line>& lines() const { return lines_; }

  [[nodiscard]] sim::Observer& start(const sim::Plan& plan, Sender sender) override;
  void finish(const sim::RunResult& result) override;
  void receive(std::string_view bytes) override;

 private:
  std::vector<RunStory::Line> lines_;
  // In the child:
  std::optional<Sender> sender_;
  std::optional<RunStory> story_;
};

}  // namespace orrery::tools
