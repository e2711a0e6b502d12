// The numbers that overlayfs reports can change when it copies a file up, evicts a directory from its cache or is
// mounted again. A file in an overlay is therefore also known by its numbers in the layer that holds it.
#include "tools/intercept/linux/fs/file_status.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include <sys/sysmacros.h>

#include "tools/base/input/files.hpp"
#include "tools/intercept/linux/fs/dirty_names.hpp"
#include "tools/intercept/linux/fs/host_owners.hpp"

namespace orrery::programs {
namespace {

FileId host_id_of(const struct stat& status) { return {status.st_dev, status.st_ino}; }

std::optional<struct stat> status_on_host(const std::string& path) {
  struct stat status {};
  return lstat(path.c_str(), &status) == 0 ? std::optional(status) : std::nullopt;
}

FileTimes all_at(const timespec& time) { return {time, time, time, time}; }

}  // namespace

FileStatus::FileStatus(Places places, InodeNumbers& inodes) : places_(std::move(places)), inodes_(inodes) {
  if (const std::optional<struct stat> home = status_on_host(places_.home.kept)) {
    inodes_.assign_device(home->st_dev, makedev(disk_major, 0));
    inodes_.keep_across_reboots(home->st_dev);
  }
}

/// Caches such as Python's .pyc files are valid only for the modification time of their source, in whole seconds. A
/// checkout has none, except in a virtual environment. Its binary files are older than its text files, so that a
/// program which compares them never takes a stale build for a current one.
void FileStatus::keep_host_time(FileId id, const std::string& path, const struct stat& status) {
  inodes_.keep_across_reboots(status.st_dev);
  const bool is_installed = !is_checked_out(places_, path) || path.contains("/lib/python");
  if (!S_ISREG(status.st_mode)) return;
  constexpr std::size_t sniffed_bytes = 256;
  if (is_installed)
    times_.try_emplace(id, all_at({status.st_mtim.tv_sec, 0}));
  else if (tools::read_beginning(places_.original(path), sniffed_bytes).contains('\0'))
    times_.try_emplace(id, all_at(to_timespec(first_day - std::chrono::hours(1))));
}

FileId FileStatus::add_in_overlay(const std::string& path, bool is_new) {
  constexpr unsigned project_minor = 3;  // also if it lies in the overlay of /tmp or /var
  const unsigned place_minor = static_cast<unsigned>(places_.place_of(path) - places_.over.data()) + 1;
  const dev_t device =
      makedev(disk_major, !places_.image && is_checked_out(places_, path) ? project_minor : place_minor);
  const std::optional<struct stat> upper = status_on_host(places_.kept(path));
  const std::optional<struct stat> lower = status_on_host(places_.original(path));
  std::optional<FileId> known;
  if (!is_new && upper) known = inodes_.find(host_id_of(*upper));
  if (!is_new && !known && lower) known = inodes_.find(host_id_of(*lower));
  const FileId id = known ? *known : inodes_.allocate(device);
  if (upper) {
    inodes_.assign(host_id_of(*upper), id);
  } else if (lower) {
    inodes_.assign(host_id_of(*lower), id);
    keep_host_time(id, path, *lower);
  }
  add_owner(id, path);
  return id;
}

void FileStatus::add_owner(FileId id, const std::string& path) {
  if (path.empty() || owners_.contains(id)) return;
  const Place* const place =
      is_within(path, places_.home.seen) || is_within(path, places_.home.kept) ? &places_.home : places_.place_of(path);
  const std::optional<struct stat> upper = status_on_host(places_.kept(path));
  if (upper && (place->is_shared || place == &places_.home)) {
    const FileOwner by_default = place->is_shared ? FileOwner() : places_.home_owner;
    owners_[id] = &places_.shared_owners->try_emplace(host_id_of(*upper), by_default).first->second;
    return;
  }
  if (!places_.image) {
    if (const std::optional<FileOwner> found = host_owner(places_, path))
      owners_[id] = &private_owners_.emplace_back(*found);
    return;
  }
  const bool is_from_first_image = places_.first_image && place != &places_.over.back();
  const ContainerImage& image = is_from_first_image ? *places_.first_image : *places_.image;
  const bool is_mounted_file = upper && S_ISREG(upper->st_mode) && path == place->seen;
  const bool is_from_host = is_mounted_file || (!place->lower.empty() && !is_within(place->lower, image.root));
  FileOwner found = is_from_host ? places_.home_owner : owner_in_image(image, places_.original(path));
  if (is_checked_out(places_, path)) found.permissions = checkout_permissions(places_.original(path));
  // A file that a power failure has restored, or a socket, belongs to the owner of its directory.
  if (upper && path != place->seen && path != "/" && !status_on_host(places_.original(path))) {
    const std::string directory = folder_of(path);
    const FileOwner& parent = *owners_.at(add_in_overlay(directory.empty() ? "/" : directory, false));
    found = {parent.user, parent.group};
  }
  owners_[id] = &private_owners_.emplace_back(found);
}

FileId FileStatus::add(const HostStatus& file, bool is_new) {
  const std::string path = file.path();
  const Place* const overlay = places_.place_of(path);
  const bool is_at_home = is_within(path, places_.home.seen) || is_within(path, places_.home.kept);
  FileId id;
  if (overlay != nullptr && !overlay->kept.empty() && !is_at_home) {
    id = add_in_overlay(path, is_new);
  } else {
    id = inodes_.allocate(inodes_.device_of(file.status.st_dev));
    const std::optional<struct stat> same = is_at_home ? std::nullopt : status_on_host(places_.original(path));
    if (same && host_id_of(*same) == host_id_of(file.status)) keep_host_time(id, path, *same);
    add_owner(id, path);
  }
  inodes_.assign(host_id_of(file.status), id);
  return id;
}

FileId FileStatus::identify(const HostStatus& file) {
  const std::optional<FileId> known = inodes_.find(host_id_of(file.status));
  return known ? *known : add(file, false);
}

FileTimes& FileStatus::times(const HostStatus& file, Duration now) {
  // The calls that create these are not intercepted. Any other file without timestamps was there before the run.
  const bool is_recent = S_ISFIFO(file.status.st_mode) || S_ISSOCK(file.status.st_mode) || file.status.st_nlink == 0;
  const FileId id = identify(file);
  return times_.try_emplace(id, all_at(to_timespec(is_recent ? now : first_day))).first->second;
}

FileOwner& FileStatus::owner(const HostStatus& file, const Credentials& observer) {
  FileOwner*& found = owners_[identify(file)];
  if (found == nullptr)
    found = &private_owners_.emplace_back(FileOwner{observer.user.file_system, observer.group.file_system});
  return *found;
}

void FileStatus::note_created(const HostStatus& file, Duration now) {
  times_[add(file, true)] = all_at(to_timespec(now));
}

void FileStatus::note_modified(const HostStatus& file, Duration now) {
  FileTimes& stamps = times(file, now);
  stamps.modified = stamps.changed = to_timespec(now);
}

struct stat FileStatus::seen_by_node(const HostStatus& file, Duration now, const Credentials& observer) {
  struct stat status = file.status;
  const FileId id = identify(file);
  const FileTimes& stamps = times(file, now);
  const FileOwner& simulated = owner(file, observer);
  status.st_uid = simulated.user;
  status.st_gid = simulated.group;
  if (simulated.permissions) status.st_mode = (status.st_mode & S_IFMT) | *simulated.permissions;
  status.st_dev = id.device;
  status.st_ino = id.inode;
  status.st_atim = stamps.accessed;
  status.st_mtim = stamps.modified;
  status.st_ctim = stamps.changed;
  status.st_blksize = std::min(status.st_blksize, disk_block_size);
  if (S_ISDIR(status.st_mode)) {
    const bool is_proc_root = file.status.st_ino == 1 && status.st_size == 0;
    if (is_proc_root) status.st_nlink = 1;  // it would count the host's processes
    if (status.st_size != 0) status.st_size = disk_block_size;
  }
  const blkcnt_t dense = (status.st_size + disk_block_size - 1) / disk_block_size * (disk_block_size / S_BLKSIZE);
  status.st_blocks = S_ISDIR(status.st_mode) ? dense : std::min(status.st_blocks, dense);
  return status;
}

}  // namespace orrery::programs
