// The files of an image are not logged, because its digest stands for them. Its volumes are.
#include "tools/intercept/linux/fs/input_logging.hpp"

#include <fmt/format.h>

#include "tools/base/input/run_inputs.hpp"
#include "tools/intercept/linux/fs/seen_paths.hpp"
#include "tools/intercept/linux/sandbox/interpreters.hpp"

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
  for (int depth = 0; tools::input_log() && depth < interpreter_depth_max && !seen.empty(); ++depth) {
    log_lookup(places, thread, seen);
    const Descriptor file = open_as_seen_by(thread, seen);
    if (!S_ISREG(host_status(file.get()).status.st_mode)) return;
    seen = interpreter_of(fmt::format("/proc/self/fd/{}", file.get()));
  }
}

}  // namespace orrery::programs
