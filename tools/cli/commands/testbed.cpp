// Process setup for all commands. Only this file touches the standard streams, the terminal and the allocator's
// settings.
#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <string>
#include <utility>
#include <vector>

#include <malloc.h>
#include <unistd.h>

#include "algorithms/catalog.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/base/console/version.hpp"
#include "tools/cli/commands/cli.hpp"
#include "tools/cli/commands/extensions.hpp"
#include "tools/cli/commands/first_use.hpp"
#include "tools/sdk/include/orrery/main.hpp"
#include "tools/sdk/include/orrery/serve.hpp"

namespace orrery {
namespace {

/// A campaign creates and destroys a world for every seed. Returning that memory to the kernel each time took a sixth
/// of the campaign's time.
void keep_freed_memory() {
#ifdef M_TRIM_THRESHOLD
  constexpr int mebibyte = 1 << 20;
  mallopt(M_TRIM_THRESHOLD, 2047 * mebibyte);
  mallopt(M_TOP_PAD, 16 * mebibyte);
  mallopt(M_MMAP_THRESHOLD, 32 * mebibyte);
  mallopt(M_MXFAST, 0);  // coalesce freed memory at once, not during the next run
#endif
}

/// Makes a write to a closed pipe fail with EPIPE, so that `orrery ... | head` still writes its reports and exits with
/// its verdict. Child processes, which run the code under test, get SIGPIPE as usual.
void survive_closed_pipes() {
  static pid_t command_process = 0;
  command_process = getpid();
  std::signal(SIGPIPE, [](int number) {
    if (getpid() == command_process) return;
    std::signal(number, SIG_DFL);
    std::raise(number);
  });
}

/// Lets a scenario find this executable in PATH, wherever it is installed.
void add_own_folder_to_path() {
  std::error_code unknown;
  const std::filesystem::path own = std::filesystem::read_symlink("/proc/self/exe", unknown);
  const char* const path = std::getenv("PATH");
  if (!unknown && path != nullptr) setenv("PATH", (path + (":" + own.parent_path().string())).c_str(), 1);
}

}  // namespace

int main(int argc, char** argv, std::vector<const System*> systems, const ProgramInfo& program) {
  const tools::Invocation invocation = tools::current_invocation(argc, argv);  // before PATH changes
  keep_freed_memory();
  add_own_folder_to_path();
  tools::end_as_first_process();
  survive_closed_pipes();
  std::ios::sync_with_stdio(false);
  tools::Console console{std::cin, std::cout, std::cerr, std::move(systems)};
  console.open_pack = tools::open_pack;
  console.default_target = program.scenario;
  if (argc > 0) console.program = argv[0];
  tools::name_program(program.name.empty() ? std::filesystem::path(console.program).filename().string() : program.name,
                      program.version);
  const char* no_color = std::getenv("NO_COLOR");
  console.terminal = isatty(STDOUT_FILENO) != 0 && (no_color == nullptr || *no_color == '\0');
  console.progress = isatty(STDERR_FILENO) != 0;
  return tools::run_program(
      std::vector<std::string>(argv + std::min(argc, 1), argv + argc), console,
      [&](const tools::NotBuilt& missing) { tools::build_and_restart(missing, invocation, console.err); });
}

int serve(int argc, char** argv, const System& system) {
  std::string command = "serve";
  std::vector<char*> words(argv, argv + argc);
  if (argc < 2 || argv[1] != command) words.insert(words.begin() + std::min(argc, 1), command.data());
  return orrery::main(static_cast<int>(words.size()), words.data(), {&system});
}

std::vector<const System*> with_shipped(std::vector<const System*> own) {
  const std::size_t count = own.size();
  std::vector<const System*> shipped(catalog().begin(), catalog().end());
  for (const System* system : tools::programs_systems()) shipped.push_back(system);
  for (const System* system : tools::lab_systems()) shipped.push_back(system);
  for (const System* system : shipped) {
    const auto end = own.begin() + static_cast<std::ptrdiff_t>(count);
    if (std::none_of(own.begin(), end, [&](const System* each) { return each->name == system->name; }))
      own.push_back(system);
  }
  return own;
}

}  // namespace orrery
