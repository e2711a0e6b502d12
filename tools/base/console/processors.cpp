// The file formats are those of cgroups(7) and proc(5). A file that is missing or malformed sets no limit.
#include "tools/base/console/processors.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <fstream>
#include <string>
#include <thread>

#include <sched.h>

#include "sim/language/words.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;

bool lists_cpu(std::string_view controllers) { return std::ranges::count(sim::parts_of(controllers, ','), "cpu") > 0; }

/// In mountinfo, a space, tab, newline or backslash in a path is written as a backslash and three octal digits.
fs::path unescaped_path(std::string_view field) {
  std::string path;
  while (!field.empty()) {
    const std::string_view digits = field.substr(1, 3);
    unsigned char code = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), code, 8);
    const bool is_escape = field.front() == '\\' && error == std::errc() && end - digits.data() == 3;
    path += is_escape ? static_cast<char>(code) : field.front();
    field.remove_prefix(is_escape ? 4 : 1);
  }
  return path;
}

fs::path own_cgroup(const fs::path& root, bool is_v2) {
  std::ifstream lines(root / "proc/self/cgroup");
  for (std::string id, controllers, path;
       std::getline(lines, id, ':') && std::getline(lines, controllers, ':') && std::getline(lines, path);)
    if (is_v2 ? controllers.empty() : lists_cpu(controllers)) return path;
  return {};
}

/// An unlimited quota is "max" in v2, and -1 in v1.
unsigned within_quota_of(const fs::path& cgroup, unsigned processors) {
  std::int64_t quota = 0;
  std::int64_t period = 0;
  std::ifstream(cgroup / "cpu.max") >> quota >> period;
  std::ifstream(cgroup / "cpu.cfs_quota_us") >> quota;
  std::ifstream(cgroup / "cpu.cfs_period_us") >> period;
  if (quota <= 0 || period <= 0) return processors;
  return static_cast<unsigned>(std::min<std::int64_t>(processors, (quota - 1) / period + 1));
}

}  // namespace

unsigned within_cpu_quota(unsigned processors, const fs::path& root) {
  std::ifstream mounts(root / "proc/self/mountinfo");
  for (std::string line; std::getline(mounts, line);) {
    // ID PARENT DEVICE ROOT MOUNT_POINT OPTIONS... - TYPE SOURCE SUPERBLOCK_OPTIONS
    const std::vector<std::string_view> fields = sim::parts_of(line, ' ');
    if (fields.size() < 10) continue;
    const std::string_view type = fields[fields.size() - 3];
    if (type != "cgroup2" && (type != "cgroup" || !lists_cpu(fields.back()))) continue;
    const fs::path below = own_cgroup(root, type == "cgroup2").lexically_relative(unescaped_path(fields[3]));
    if (below.empty() || *below.begin() == "..") continue;  // the mount shows another part of the hierarchy
    fs::path cgroup = root / unescaped_path(fields[4]).relative_path();
    processors = within_quota_of(cgroup, processors);
    for (const fs::path& name : below) processors = within_quota_of(cgroup /= name, processors);
  }
  return processors;
}

unsigned usable_processors() {
  unsigned processors = std::max(1U, std::thread::hardware_concurrency());
#ifdef __linux__
  if (cpu_set_t mask; sched_getaffinity(0, sizeof mask, &mask) == 0)
    processors = static_cast<unsigned>(CPU_COUNT(&mask));
#endif
  return within_cpu_quota(processors, "/");
}

}  // namespace orrery::tools
