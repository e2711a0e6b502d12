// The logs can be hundreds of megabytes, so they are written to temporary files and compared line by line.
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <memory>
#include <optional>

#include <fmt/format.h>

#include "tools/base/input/environment_variables.hpp"
#include "tools/engine/executor/nondeterminism.hpp"

namespace orrery::tools {
namespace {

/// The log of one run, which is made by the constructor.
class LoggedRun {
 public:
  LoggedRun(const sim::Plan& plan, const RunSpec& spec) {
    if (!file_) return;
    const char* const users = std::getenv(syscall_log_variable);
    const std::optional<std::string> before = users == nullptr ? std::nullopt : std::optional<std::string>(users);
    setenv(syscall_log_variable, path().c_str(), 1);
    static_cast<void>(run_here(plan, spec));
    if (before)
      setenv(syscall_log_variable, before->c_str(), 1);
    else
      unsetenv(syscall_log_variable);
  }

  [[nodiscard]] std::string path() const { return file_ ? fmt::format("/proc/self/fd/{}", fileno(file_.get())) : ""; }

 private:
  std::unique_ptr<std::FILE, int (*)(std::FILE*)> file_{std::tmpfile(), std::fclose};
};

std::string compare_logs(const LoggedRun& first, const LoggedRun& second) {
  std::ifstream one(first.path());
  std::ifstream other(second.path());
  for (std::uint64_t number = 1; one || other; ++number) {
    std::string line;
    std::string other_line;
    std::getline(one, line);
    std::getline(other, other_line);
    if (line != other_line)
      return fmt::format("first system call that differs (number {}; node, time, thread, call, result):\n  {}\n  {}",
                         number, line.empty() ? "(none)" : line, other_line.empty() ? "(none)" : other_line);
  }
  return {};
}

}  // namespace

std::string first_differing_syscall(const sim::Plan& plan, const RunSpec& spec) {
  constexpr int repetitions_max = 32;
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(10);
  const LoggedRun first(plan, spec);
  for (int i = 0; i < repetitions_max; ++i) {
    const LoggedRun next(plan, spec);
    if (spec.limits.interrupted != nullptr && spec.limits.interrupted()) break;
    if (std::string difference = compare_logs(first, next); !difference.empty()) return difference;
    if (std::chrono::steady_clock::now() >= deadline) break;
  }
  return {};
}

}  // namespace orrery::tools
