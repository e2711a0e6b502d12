// A power failure undoes changes from newest to oldest, so each undo finds its paths as that change left them. This
// works because a change that survives forces all earlier changes to the same paths to survive too.
#include "tools/intercept/linux/fs/dirty_names.hpp"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <utility>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tools/intercept/linux/fs/folders.hpp"

namespace orrery::programs {
namespace {

using NameChange = DirtyNames::Change;

DirtyNames::Gone about_to_go(const std::string& path) {
  struct stat known {};
  if (lstat(path.c_str(), &known) != 0) return {};
  DirtyNames::Gone gone{known.st_mode, known.st_ino};
  std::error_code failed;
  if (S_ISREG(known.st_mode)) gone.content = Descriptor(open(path.c_str(), O_PATH | O_CLOEXEC));
  if (S_ISLNK(known.st_mode)) gone.target = std::filesystem::read_symlink(path, failed).string();
  return gone;
}

void bring_back(const DirtyNames::Gone& gone, const std::string& path) {
  if (gone.mode == 0) return;
  unlink(path.c_str());  // removes the overlayfs whiteout that hides a file of the host
  const mode_t rights = gone.mode & ALLPERMS;
  if (S_ISDIR(gone.mode)) mkdir(path.c_str(), rights);
  if (S_ISLNK(gone.mode)) static_cast<void>(!symlink(gone.target.c_str(), path.c_str()));
  if (S_ISFIFO(gone.mode)) mkfifo(path.c_str(), rights);
  if (!S_ISREG(gone.mode)) return;
  const Descriptor file(open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, rights));
  const Descriptor content = reopen_file(gone.content, O_RDONLY);
  const std::uint64_t size = size_of_file(content.get());
  static_cast<void>(!ftruncate(file.get(), static_cast<off_t>(size)));
  for (const auto& [at, bytes] : read_extents(content.get(), 0, size))
    static_cast<void>(!pwrite(file.get(), bytes.data(), bytes.size(), static_cast<off_t>(at)));
}

/// Whether `later` can be durable only if `earlier` is. An entry inside a new directory does not depend on the creation
/// of that directory: it can be durable without it, and is then unreachable.
bool rests_on(const NameChange& later, const NameChange& earlier) {
  const auto is_inside = [&](const std::string& path) {
    return path.empty() || (path != earlier.path && is_within(path, earlier.path));
  };
  if (earlier.kind == NameChange::Kind::create && is_inside(later.path) && is_inside(later.to)) return false;
  for (const std::string* one : {&later.path, &later.to})
    for (const std::string* other : {&earlier.path, &earlier.to})
      if (!one->empty() && !other->empty() && (is_within(*one, *other) || is_within(*other, *one))) return true;
  return false;
}

}  // namespace

ino_t number_of(const std::string& path) {
  struct stat known {};
  return lstat(path.c_str(), &known) == 0 ? known.st_ino : 0;
}

std::string folder_of(const std::string& path) { return path.substr(0, path.rfind('/')); }

void DirtyNames::add(Change change, Stamps& stamps) {
  confirm();
  change.number = ++stamps.last;
  change.at = stamps.now;
  change.folders.push_back(number_of(folder_of(change.path)));
  if (!change.to.empty()) change.folders.push_back(number_of(folder_of(change.to)));
  changes_.push_back(std::move(change));
  is_confirmed_ = false;
}

void DirtyNames::will_create(const std::string& path, Stamps& stamps) {
  add({Change::Kind::create, 0, {}, path}, stamps);
}

void DirtyNames::will_remove(const std::string& path, Stamps& stamps) {
  if (Gone gone = about_to_go(path); gone.mode != 0)
    add({Change::Kind::remove, 0, {}, path, {}, 0, std::move(gone)}, stamps);
}

void DirtyNames::will_rename(const std::string& path, const std::string& to, Stamps& stamps) {
  if (const ino_t file = number_of(path); file != 0 && file != number_of(to))
    add({Change::Kind::rename, 0, {}, path, to, file, about_to_go(to)}, stamps);
}

void DirtyNames::will_exchange(const std::string& path, const std::string& other, Stamps& stamps) {
  if (const ino_t file = number_of(path); file != 0 && file != number_of(other))
    add({Change::Kind::exchange, 0, {}, path, other, file}, stamps);
}

void DirtyNames::confirm() {
  if (std::exchange(is_confirmed_, true)) return;
  const Change& last = changes_.back();
  const bool has_happened = last.kind == Change::Kind::create   ? number_of(last.path) != 0
                            : last.kind == Change::Kind::remove ? number_of(last.path) != last.gone.file
                                                                : number_of(last.to) == last.file;
  if (!has_happened) changes_.pop_back();
}

const std::vector<DirtyNames::Change>& DirtyNames::changes() {
  confirm();
  return changes_;
}

std::vector<DirtyNames::Change> DirtyNames::write_back(const Test& is_meant) {
  confirm();
  std::vector<Change> written;
  std::vector<Change> left;
  for (auto change = changes_.rbegin(); change != changes_.rend(); ++change) {
    const bool goes = is_meant(*change) || std::any_of(written.begin(), written.end(),
                                                       [&](const Change& later) { return rests_on(later, *change); });
    (goes ? written : left).push_back(std::move(*change));
  }
  std::reverse(left.begin(), left.end());
  changes_ = std::move(left);
  return written;
}

std::vector<DirtyNames::Change> DirtyNames::lose_power() {
  confirm();
  std::error_code failed;
  for (auto change = changes_.rbegin(); change != changes_.rend(); ++change) switch (change->kind) {
      case Change::Kind::create:
        std::filesystem::remove_all(change->path, failed);
        break;
      case Change::Kind::remove:
        bring_back(change->gone, change->path);
        break;
      case Change::Kind::rename:
        std::filesystem::rename(change->to, change->path, failed);
        bring_back(change->gone, change->to);
        break;
      case Change::Kind::exchange:
        renameat2(AT_FDCWD, change->path.c_str(), AT_FDCWD, change->to.c_str(), RENAME_EXCHANGE);
        break;
    }
  return std::exchange(changes_, {});
}

}  // namespace orrery::programs
