// The files of an image are not logged, because its digest stands for them. Its volumes are.
#include "tools/intercept/linux/fs/input_logging.hpp"

#include <cstring>
#include <sstream>

#include <elf.h>
#include <fmt/format.h>

#include "tools/base/input/files.hpp"
#include "tools/base/input/run_inputs.hpp"
#include "tools/intercept/linux/fs/seen_paths.hpp"

namespace orrery::programs {
namespace {

/// The host's path; empty if the file is no input.
std::string input_path(const Places& places, const std::string& seen) {
  if (!seen.starts_with('/')) return {};
  if (!places.image) return places.fixed_paths.is_on_host(seen) ? places.fixed_paths.real(seen) : "";
  const std::string path = places.original(seen);
  const bool is_in_image =
      is_within(path, places.image->root) || (places.first_image && is_within(path, places.first_image->root));
  return is_in_image ? "" : path;
}

/// `start`: the beginning of an executable file. Empty if it needs no interpreter.
std::string interpreter_in(const std::string& start) {
  std::string path;
  if (start.starts_with("#!")) std::istringstream(start.substr(2)) >> path;
  Elf64_Ehdr file{};
  if (!start.starts_with(ELFMAG) || start.size() < sizeof file) return path;
  std::memcpy(&file, start.data(), sizeof file);
  Elf64_Phdr segment{};
  for (std::size_t at = file.e_phoff, left = file.e_phnum; left > 0 && at <= start.size() - sizeof segment;
       --left, at += sizeof segment) {
    std::memcpy(&segment, start.data() + at, sizeof segment);
    if (segment.p_type == PT_INTERP && segment.p_offset < start.size()) return start.c_str() + segment.p_offset;
  }
  return {};
}

}  // namespace

void log_host_file(const std::string& path) {
  if (std::optional<tools::InputLog>& log = tools::input_log(); log && !path.empty()) log->looked_up.insert(path);
}

void log_lookup(const Places& places, const Thread& thread, const std::string& seen) {
  if (!tools::input_log()) return;
  log_host_file(input_path(places, seen));
  log_host_file(input_path(places, path_in_node(open_as_seen_by(thread, seen).get())));  // a link may be the node's own
}

void log_listing(const Places& places, const std::string& seen) {
  if (std::optional<tools::InputLog>& log = tools::input_log())
    if (const std::string path = input_path(places, seen); !path.empty()) log->listed.insert(path);
}

void log_interpreters(const Places& places, const Thread& thread, std::string seen) {
  constexpr int depth_max = 5;  // as in Linux
  constexpr std::size_t header_bytes = 1U << 16U;
  for (int depth = 0; tools::input_log() && depth < depth_max && !seen.empty(); ++depth) {
    log_lookup(places, thread, seen);
    const Descriptor file = open_as_seen_by(thread, seen);
    if (!S_ISREG(host_status(file.get()).status.st_mode)) return;
    seen = interpreter_in(tools::read_beginning(fmt::format("/proc/self/fd/{}", file.get()), header_bytes));
  }
}

}  // namespace orrery::programs
