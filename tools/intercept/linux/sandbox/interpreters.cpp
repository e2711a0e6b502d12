// Reads interpreters as Linux's binfmt_script and binfmt_elf do, and finds the one that an image lacks.
#include "tools/intercept/linux/sandbox/interpreters.hpp"

#include <algorithm>
#include <cstring>
#include <filesystem>

#include <elf.h>
#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/base/input/files.hpp"
#include "tools/intercept/linux/containers/image_paths.hpp"

namespace orrery::programs {
namespace {

/// A carriage return does not end the path.
std::string interpreter_of_script(const std::string& start) {
  const std::size_t begin = std::min(start.find_first_not_of(" \t", 2), start.size());
  return start.substr(begin, start.find_first_of(" \t\n", begin) - begin);
}

std::string loader_of_elf(const std::string& start) {
  Elf64_Ehdr file{};
  if (!start.starts_with(ELFMAG) || start.size() < sizeof file) return {};
  std::memcpy(&file, start.data(), sizeof file);
  Elf64_Phdr segment{};
  for (std::size_t at = file.e_phoff, left = file.e_phnum; left > 0 && at <= start.size() - sizeof segment;
       --left, at += sizeof segment) {
    std::memcpy(&segment, start.data() + at, sizeof segment);
    if (segment.p_type == PT_INTERP && segment.p_offset < start.size()) return start.c_str() + segment.p_offset;
  }
  return {};
}

/// Where the host has a regular file of the container's image or volumes. Empty if there is none.
std::string host_file_of_container(const Command& command, const std::filesystem::path& seen) {
  const Container& container = *command.container;
  const std::string path = canonical_in_image(*container.image, container.working_directory / seen);
  std::error_code failed;
  for (const std::string& file : {command.places.kept(path), command.places.original(path)})
    if (is_regular_file(std::filesystem::symlink_status(file, failed))) return file;
  return {};
}

/// Searches PATH, as execvp does.
std::string host_file_of_program(const Command& command, const std::string& program) {
  if (program.contains('/')) return host_file_of_container(command, program);
  constexpr std::string_view prefix = "PATH=";
  for (const std::string_view variable : command.environment) {
    if (!variable.starts_with(prefix)) continue;
    for (const std::filesystem::path directory : sim::parts_of(variable.substr(prefix.size()), ':'))
      if (std::string file = host_file_of_container(command, directory / program); !file.empty()) return file;
  }
  return {};
}

}  // namespace

std::string interpreter_of(const std::string& host_file) {
  constexpr std::size_t header_bytes = 1U << 16U;
  const std::string start = tools::read_beginning(host_file, header_bytes);
  return start.starts_with("#!") ? interpreter_of_script(start) : loader_of_elf(start);
}

std::string explain_missing_interpreter(const Command& command, const std::string& program) {
  std::string needed_by = "it";
  std::string file = host_file_of_program(command, program);
  for (int depth = 0; depth < interpreter_depth_max && !file.empty(); ++depth) {
    const std::string interpreter = interpreter_of(file);
    if (interpreter.empty()) break;
    const bool is_elf = tools::read_beginning(file, SELFMAG) == ELFMAG;
    file = host_file_of_container(command, interpreter);
    if (!file.empty()) {
      needed_by = "its interpreter " + interpreter;
    } else if (is_elf) {
      return fmt::format("{} is dynamically linked, and the loader {} is missing", needed_by, interpreter);
    } else if (interpreter.ends_with('\r')) {
      return fmt::format(R"({} has Windows line endings, so it needs the interpreter "{}\r", which is missing)",
                         needed_by, interpreter.substr(0, interpreter.size() - 1));
    } else {
      return fmt::format("{} needs the interpreter {}, which is missing", needed_by, interpreter);
    }
  }
  return {};
}

}  // namespace orrery::programs
