// Each simulation holds an flock() on its directory. An unlocked directory was left behind by a run that was killed,
// and the next run removes it.
#include "tools/intercept/linux/fs/folders.hpp"

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdlib>
#include <cstring>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "tools/base/input/host.hpp"
#include "tools/intercept/linux/sandbox/sandbox.hpp"

namespace orrery::programs {
namespace {

namespace fs = std::filesystem;

constexpr const char* in_memory = "/dev/shm";
constexpr std::string_view world_prefix = "orrery-nodes-";

/// Removes a directory tree, including directories from which the kernel or a program has removed all permissions.
void remove_folder(const fs::path& folder) {
  std::error_code failed;
  fs::remove_all(folder, failed);
  if (!failed) return;
  for (fs::recursive_directory_iterator each(folder, failed), end; each != end; each.increment(failed))
    if (each->symlink_status(failed).type() == fs::file_type::directory)
      fs::permissions(each->path(), fs::perms::owner_all, fs::perm_options::add, failed);
  fs::remove_all(folder, failed);
}

void remove_abandoned(const fs::path& base) {
  std::error_code failed;
  for (const fs::directory_entry& each : fs::directory_iterator(base, failed)) {
    const auto age = fs::file_time_type::clock::now() - each.last_write_time(failed);
    const bool may_be_abandoned = age > std::chrono::minutes(1);  // a new directory may not be locked yet
    if (!each.path().filename().string().starts_with(world_prefix) || !may_be_abandoned) continue;
    const Descriptor folder(open(each.path().c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (folder.is_open() && flock(folder.get(), LOCK_EX | LOCK_NB) == 0) remove_folder(each.path());
  }
}

bool has_user_attributes(const char* directory) {
  const Descriptor file(open(directory, O_TMPFILE | O_RDWR | O_CLOEXEC, S_IRUSR | S_IWUSR));
  return file.is_open() && fsetxattr(file.get(), "user.orrery", "1", 1, 0) == 0;
}

/// Without root, overlayfs marks a replaced directory with a `user.` attribute. tmpfs has those only since Linux 6.6.
fs::path base_directory(bool has_images) {
  constexpr const char* on_disk = "/var/tmp";
  if (has_images && geteuid() != 0 && !has_user_attributes(in_memory) && has_user_attributes(on_disk)) return on_disk;
  std::error_code failed;
  // access() does not know what Landlock forbids.
  const bool is_usable = access(in_memory, W_OK) == 0 && Descriptor(open(in_memory, O_RDONLY | O_CLOEXEC)).is_open();
  return is_usable ? in_memory : fs::temp_directory_path(failed);
}

}  // namespace

bool is_within(std::string_view path, std::string_view folder) {
  return path.starts_with(folder) && (path.size() == folder.size() || path[folder.size()] == '/');
}

const Place* Places::place_of(std::string_view seen) const {
  if (!image && is_above_project(seen)) return nullptr;
  const std::string path = image ? std::string(seen) : fixed_paths.real(seen);
  const auto found = std::ranges::find_if(over, [&](const Place& place) { return is_within(path, place.seen); });
  return seen.empty() || found == over.end() ? nullptr : &*found;
}

std::string Places::kept(std::string_view seen) const {
  if (!image && is_within(seen, home.kept)) return std::string(seen);  // the node has no mounts of its own
  const Place* const place = is_within(seen, home.seen) ? &home : place_of(seen);
  if (place == nullptr || place->kept.empty()) return {};
  return place->kept + (image ? std::string(seen) : fixed_paths.real(seen)).substr(place->seen.size());
}

std::string Places::original(const std::string& seen) const {
  if (!image) return tools::host_path(fixed_paths.real(seen));
  const Place* const place = place_of(seen);
  return place == nullptr || place->lower.empty() ? "" : place->lower + seen.substr(place->seen.size());
}

std::string Places::name_of(std::string_view kept) const {
  if (kept == home.kept) return ".";
  if (is_within(kept, home.kept)) return std::string(kept.substr(home.kept.size() + 1));
  for (const Place& place : over)
    if (!place.kept.empty() && is_within(kept, place.kept)) {
      const std::string path = place.seen + std::string(kept.substr(place.kept.size()));
      return image ? path : fixed_paths.fixed(path);
    }
  return {};
}

std::vector<std::string> Places::roots() const {
  std::vector<std::string> all{home.kept};
  for (const Place& place : over)
    if (!place.kept.empty() && !place.is_read_only) all.push_back(place.kept);
  return all;
}

Folders::~Folders() {
  if (creator_ == getpid()) remove_folder(all_);
}

const fs::path& Folders::create() {
  std::error_code failed;
  if (all_.empty()) {
    const fs::path base = !base_.empty() ? base_ : base_directory(has_images_);
    remove_abandoned(base);
    std::string name = (fs::canonical(base, failed) / world_prefix).string() + "XXXXXX";
    if (mkdtemp(name.data()) == nullptr)
      throw NotAllowed(
          fmt::format("cannot create a directory for the programs in {}: {}", base.string(), std::strerror(errno)));
    all_ = name;
    creator_ = getpid();
    in_use_ = Descriptor(open(all_.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    flock(in_use_.get(), LOCK_EX | LOCK_NB);
  }
  return all_;
}

void Folders::clear(const std::string& node) {
  for (const fs::directory_entry& each : fs::directory_iterator(create())) {
    const std::string name = each.path().filename();
    if (name == node || name == node + ".scratch" || name.starts_with(node + ".over")) remove_folder(each.path());
  }
}

Places Folders::without_overlays(const std::string& node, const std::string& home) {
  std::error_code failed;
  Places places{{"/node", (create() / home).string()}, {}, (create() / node).string(), nullptr, shared_owners_};
  fs::create_directories(places.home.kept, failed);
  fs::create_directories(places.scratch(), failed);
  return places;
}

Places Folders::of(const std::string& node, const std::string& home) {
  std::error_code failed;
  Places places = without_overlays(node, home);
  places.home_owner = {default_user_id, default_user_id};
  for (const std::string& seen : std::vector<std::string>{"/tmp", "/var", tools::project_directory()})
    if (seen.size() > 1 && places.kept(seen).empty())
      places.over.push_back({seen, fmt::format("{}.over{}", places.own, places.over.size()), tools::host_path(seen)});
  for (const Place& place : places.over) fs::create_directories(place.kept, failed);
  return places;
}

}  // namespace orrery::programs
