// The reserves cover what can be used up between two checks.
#include "tools/intercept/linux/io/host_limits.hpp"

#include <filesystem>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/resource.h>
#include <sys/statvfs.h>

#include "tools/base/console/failure.hpp"

namespace orrery::programs {

void require_host_space(const std::string& directory) {
  constexpr std::uint64_t mebibyte = 1U << 20U;
  constexpr std::uint64_t spare_inodes = 64;
  struct statvfs room {};
  if (statvfs(directory.c_str(), &room) != 0 || room.f_blocks == 0) return;  // it has no limit
  const bool has_inodes = room.f_files == 0 || room.f_favail >= spare_inodes;
  if (has_inodes && room.f_bavail * room.f_frsize >= mebibyte) return;
  throw tools::BadInput(
      fmt::format("{} on this machine, which holds the nodes' disks, has run out of {} (its size is {} MiB); free or "
                  "enlarge it, as "
                  "with `docker run --shm-size 4g`, or use fewer --jobs",
                  std::filesystem::path(directory).parent_path().parent_path().string(),
                  has_inodes ? "space" : "inodes", room.f_blocks * room.f_frsize / mebibyte));
}

void require_host_descriptors() {
  constexpr rlim_t spare_descriptors = 24;
  rlimit limit{};
  getrlimit(RLIMIT_NOFILE, &limit);
  // A new descriptor gets the lowest free number, so one this high means that nearly all were in use.
  if (limit.rlim_max > 2 * spare_descriptors &&
      fcntl(static_cast<int>(limit.rlim_max - spare_descriptors), F_GETFD) < 0)
    return;
  throw tools::BadInput(
      fmt::format("the simulator has run out of file descriptors, of which this machine allows {}; raise the hard "
                  "limit (`ulimit -Hn`)",
                  limit.rlim_max));
}

}  // namespace orrery::programs
