// getdents and getdents64. The order of entries and their offsets depend on the host's file system, so a directory is
// read whole and sorted. The offset of its descriptor is then an index into that listing.
#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstring>
#include <string>
#include <tuple>
#include <vector>

#include <dirent.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <sys/statfs.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "tools/base/input/run_inputs.hpp"
#include "tools/intercept/linux/fs/host_owners.hpp"
#include "tools/intercept/linux/fs/input_logging.hpp"
#include "tools/intercept/linux/fs/seen_paths.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/syscalls/handlers.hpp"

namespace orrery::programs {
namespace {

bool is_dot_entry(const std::string& name) { return name == "." || name == ".."; }

/// "." and ".." come first, then numbers by value as in /proc, then the rest alphabetically.
auto listing_order(const std::string& name) {
  const bool is_number = name.find_first_not_of("0123456789") == std::string::npos;
  return std::tuple<bool, std::size_t, const std::string&>(!is_dot_entry(name),
                                                           is_number ? name.size() : std::string::npos, name);
}

/// Returns 0 or an errno.
int read_listing(int directory, std::vector<std::string>& names) {
  names.clear();
  lseek(directory, 0, SEEK_SET);
  std::vector<char> buffer(32'768);
  ssize_t size = 0;
  while ((size = getdents64(directory, buffer.data(), buffer.size())) > 0)
    for (const char* record = buffer.data(); record < buffer.data() + size;) {
      names.emplace_back(record + offsetof(dirent64, d_name));
      std::uint16_t length = 0;
      std::memcpy(&length, record + offsetof(dirent64, d_reclen), sizeof length);
      record += length;
    }
  const int error = size < 0 ? errno : 0;
  std::ranges::sort(names, {}, listing_order);
  return error;
}

/// The host's entries in /tmp come and go. They are not listed, but can be opened by name.
void hide_host_entries(int directory, const std::string& kept, std::vector<std::string>& names) {
  struct statfs system {};
  if (fstatfs(directory, &system) == 0 && system.f_type == OVERLAYFS_SUPER_MAGIC)
    std::erase_if(names, [&](const std::string& name) { return number_of(kept + "/" + name) == 0; });
}

/// Removes the entries that must not influence a run.
void keep_inputs_only(const Places& places, int directory, const std::string& path, std::vector<std::string>& names) {
  if (!places.image && path == "/tmp") return hide_host_entries(directory, places.kept(path), names);
  if (!places.image && is_above_project(path)) {
    std::erase_if(names, [&](const std::string& name) {
      return !is_dot_entry(name) && !is_within(fixed_project_path, path + "/" + name);
    });
    return;
  }
  if (is_checked_out(places, path)) tools::hide_own_outputs(places.original(path), names);
  log_listing(places, path);
}

/// A struct linux_dirent64, or the older linux_dirent, which has the type in its last byte.
std::string directory_record(bool is_64, ino_t inode, off_t next, mode_t mode, const std::string& name) {
  const std::size_t length = (offsetof(dirent64, d_name) + name.size() + 1 + 7) / 8 * 8;
  const auto type = static_cast<char>(IFTODT(mode));
  std::string record = bytes_of(inode) + bytes_of(next) + bytes_of(static_cast<std::uint16_t>(length));
  if (is_64) record += type;
  record += name;
  record.resize(length);
  if (!is_64) record.back() = type;
  return record;
}

std::string path_of_entry(const std::string& directory, const std::string& name) {
  if (name == ".") return directory;
  if (name == "..") return directory.rfind('/') == 0 ? "/" : folder_of(directory);
  return (directory == "/" ? "" : directory) + "/" + name;
}

}  // namespace

Answer sys_getdents(Kernel& kernel, Thread& thread) {
  const std::shared_ptr<File> file = kernel.files.find(kernel, thread, thread.int_argument(0));
  const HostFile* const host = file ? file->as<HostFile>() : nullptr;
  if (host == nullptr || host->type() != S_IFDIR) return by_kernel();
  const int directory = host->descriptor();
  off_t position = lseek(directory, 0, SEEK_CUR);
  if (position < 0) return by_kernel();
  const std::string path = path_in_node(directory);
  std::vector<std::string>& names = kernel.file_calls.listing_of(file);
  if (position == 0 || names.empty()) {
    if (const int error = read_listing(directory, names)) return fails(error);
    keep_inputs_only(kernel.disk.files.places(), directory, path, names);
  }
  std::string records;
  for (; position < std::ssize(names); ++position) {
    const std::string& name = names[static_cast<std::size_t>(position)];
    HostStatus entry{.path = [&] { return path_of_entry(path, name); }};
    const bool is_known = fstatat(directory, name.c_str(), &entry.status, AT_SYMLINK_NOFOLLOW | AT_NO_AUTOMOUNT) == 0;
    if (!is_known && errno == ENOENT) continue;  // removed since it was listed
    const std::string record =
        directory_record(thread.number() == SYS_getdents64, kernel.disk.status.identify(entry).inode, position + 1,
                         entry.status.st_mode, name);
    if (records.size() + record.size() > static_cast<std::uint32_t>(thread.argument(2))) break;
    records += record;
  }
  lseek(directory, position, SEEK_SET);
  if (records.empty() && position < std::ssize(names)) return fails(EINVAL);
  return thread.memory().write(thread.argument(1), records.data(), records.size()) ? returns(std::ssize(records))
                                                                                   : fails(EFAULT);
}

}  // namespace orrery::programs
