#include "tools/base/input/command_inputs.hpp"

#include <set>
#include <system_error>
#include <utility>

namespace orrery::tools {
namespace {

std::set<std::filesystem::path>& canonical_command_inputs() {
  static std::set<std::filesystem::path> files;
  return files;
}

}  // namespace

void note_command_input(const std::filesystem::path& file) {
  std::error_code failed;
  if (std::filesystem::path real = canonical(file, failed); !failed) canonical_command_inputs().insert(std::move(real));
}

bool is_command_input(const std::filesystem::path& path) {
  std::error_code failed;
  return canonical_command_inputs().contains(canonical(path, failed));
}

void forget_command_inputs() { canonical_command_inputs().clear(); }

}  // namespace orrery::tools
