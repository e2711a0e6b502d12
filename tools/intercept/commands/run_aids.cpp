// Sessions run in the executor's child process, where the nodes are, and use the user's streams directly.
#include <filesystem>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/input/run_inputs.hpp"
#include "tools/base/output/destination.hpp"
#include "tools/base/output/directories.hpp"
#include "tools/cli/commands/extensions.hpp"
#include "tools/engine/executor/executor.hpp"

#ifdef ORRERY_PROGRAMS
#include "tools/intercept/debug/run_sessions.hpp"
#endif

namespace orrery::tools {

#ifdef ORRERY_PROGRAMS

namespace {

class TerminalOutput final : public Output {
 public:
  TerminalOutput(NodeId node, bool is_json)
      : session_(node, {user_.input.get(), (is_json ? user_.error : user_.output).get()}) {}
  [[nodiscard]] sim::Observer& start(const sim::Plan&, Sender) override { return session_; }
  void receive(std::string_view) override {}

 private:
  programs::UserStreams user_;
  programs::TerminalSession session_;
};

class KeptFilesOutput final : public Output {
 public:
  explicit KeptFilesOutput(const std::string& directory) : session_(directory) {
    if (std::filesystem::exists(directory) &&
        !(std::filesystem::is_directory(directory) && std::filesystem::is_empty(directory)))
      throw BadInput(fmt::format("--keep-files {}: expected a new or empty directory", directory));
    check_output_directory(directory);
    if (!create_output_directory(directory).empty())
      std::filesystem::permissions(directory, std::filesystem::perms::owner_all);
    note_own_output(directory);
  }
  [[nodiscard]] sim::Observer& start(const sim::Plan&, Sender) override { return session_; }
  void receive(std::string_view) override {}

 private:
  programs::KeepFilesSession session_;
};

}  // namespace

std::unique_ptr<Output> terminal_output(NodeId node, bool is_json) {
  return std::make_unique<TerminalOutput>(node, is_json);
}

std::unique_ptr<Output> kept_files_output(const std::string& directory) {
  return std::make_unique<KeptFilesOutput>(directory);
}

#else

std::unique_ptr<Output> terminal_output(NodeId, bool) { throw BadInput("--terminal needs Linux on x86-64"); }

std::unique_ptr<Output> kept_files_output(const std::string&) { throw BadInput("--keep-files needs Linux on x86-64"); }

#endif

}  // namespace orrery::tools
