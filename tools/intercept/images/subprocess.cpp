// Output is collected in memory files rather than pipes, so a program never blocks on it, and a daemon that it leaves
// behind cannot make us wait.
#include "tools/intercept/images/subprocess.hpp"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <thread>

#include <fcntl.h>
#include <fmt/format.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tools/base/console/text.hpp"
#include "tools/base/input/needed_programs.hpp"
#include "tools/intercept/linux/io/descriptor.hpp"

namespace orrery::programs::image_store {
namespace {

/// The last bytes of the file, without white space at the end.
std::string tail_of(const Descriptor& file) {
  constexpr off_t size_max = 1000;
  std::string text(size_max, '\0');
  const off_t start = std::max<off_t>(lseek(file.get(), 0, SEEK_END) - size_max, 0);
  text.resize(static_cast<std::size_t>(std::max<ssize_t>(pread(file.get(), text.data(), text.size(), start), 0)));
  text.erase(text.find_last_not_of(" \t\r\n") + 1);
  return text;
}

/// Returns an error number, or 0.
int spawn_tool(std::vector<std::string> words, int output, int errors, pid_t& child) {
  std::vector<char*> arguments;
  arguments.reserve(words.size() + 1);
  for (std::string& word : words) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  posix_spawn_file_actions_t actions{};
  posix_spawn_file_actions_init(&actions);
  posix_spawn_file_actions_adddup2(&actions, output, STDOUT_FILENO);
  posix_spawn_file_actions_adddup2(&actions, errors, STDERR_FILENO);
  posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
  const int error = posix_spawnp(&child, arguments.front(), &actions, nullptr, arguments.data(), environ);
  posix_spawn_file_actions_destroy(&actions);
  return error;
}

/// Waits for the child. Returns how it failed, or nothing if it exited with status 0.
std::optional<std::string> wait_for_tool(pid_t child, const std::optional<std::chrono::seconds>& timeout) {
  const auto start = std::chrono::steady_clock::now();
  int status = 0;
  for (pid_t ended = 0; (ended = waitpid(child, &status, timeout ? WNOHANG : 0)) != child;) {
    if (ended < 0 && errno != EINTR) return std::strerror(errno);
    if (timeout && std::chrono::steady_clock::now() - start > *timeout) {
      kill(child, SIGKILL);
      waitpid(child, &status, 0);
      return fmt::format("no answer within {} s", timeout->count());
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  if (WIFSIGNALED(status)) return fmt::format("killed by signal {}", WTERMSIG(status));
  if (WEXITSTATUS(status) != 0) return fmt::format("exit status {}", WEXITSTATUS(status));
  return std::nullopt;
}

}  // namespace

bool is_installed(const std::string& program) { return !tools::installed_program(program).empty(); }

ToolResult run_tool(const std::vector<std::string>& words, const ToolOptions& options) {
  const Descriptor output(memfd_create("output", MFD_CLOEXEC));
  const Descriptor errors(memfd_create("errors", MFD_CLOEXEC));
  if (!output.is_open() || !errors.is_open()) return {.reason = std::strerror(errno)};
  pid_t child = 0;
  if (const int error = spawn_tool(words, options.output < 0 ? output.get() : options.output,
                                   options.errors < 0 ? errors.get() : options.errors, child))
    return {.reason = error == ENOENT ? "not installed" : std::strerror(error)};
  const std::optional<std::string> failure = wait_for_tool(child, options.timeout);
  if (!failure) return {.succeeded = true, .output = tail_of(output)};
  std::string printed = tail_of(errors);
  std::ranges::replace(printed, '\n', ' ');
  return {.reason = printed.empty() ? *failure : tools::visible(printed)};
}

std::string pasteable(const std::vector<std::string>& words) {
  std::string command;
  for (const std::string& word : words) command.append(command.empty() ? "" : " ").append(tools::shell_word(word));
  return command;
}

}  // namespace orrery::programs::image_store
