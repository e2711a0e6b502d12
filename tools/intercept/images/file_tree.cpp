// The rules for whiteouts and replaced files are those of the OCI image specification, "Image Layer Filesystem
// Changeset".
#include "tools/intercept/images/file_tree.hpp"

#include <algorithm>
#include <array>
#include <climits>
#include <cstdio>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"

namespace orrery::programs::image_store {
namespace {

using EntryKind = FileEntry::Kind;

constexpr std::string_view whiteout_prefix = ".wh.";
constexpr std::string_view opaque_marker = ".wh..wh..opq";
constexpr std::size_t directory_depth_max = 256;
constexpr int symbolic_links_max = 40;  // in one path, as in Linux

[[noreturn]] void reject_entry(std::string_view path, std::string_view reason) {
  constexpr std::size_t shown = 200;
  throw tools::BadInput(fmt::format("the entry {}{} {}", tools::visible(path.substr(0, shown)),
                                    path.size() > shown ? "..." : "", reason));
}

/// Removes the first component from the path and returns it.
std::string_view take_component(std::string_view& path) {
  const std::string_view component = path.substr(0, path.find('/'));
  path.remove_prefix(std::min(component.size() + 1, path.size()));
  return component;
}

std::string_view parent_part(std::string_view path) {
  const std::size_t slash = path.rfind('/');
  return path.substr(0, slash == std::string_view::npos ? 0 : slash);
}

std::string_view name_part(std::string_view path) { return path.substr(path.rfind('/') + 1); }

std::string checked_entry_path(std::string_view written) {
  if (written.size() >= PATH_MAX) reject_entry(written, "has too long a name");
  const std::optional<std::string> path = path_inside(written);
  if (!path) reject_entry(written, "is outside the image's root");
  return *path;
}

mode_t permissions_in_cache(EntryKind kind, mode_t permissions) {
  permissions &= ~mode_t{S_ISUID | S_ISGID};
  if (kind == EntryKind::directory) return permissions | S_IRWXU;
  return permissions | S_IRUSR | ((permissions & (S_IXGRP | S_IXOTH)) != 0 ? S_IXUSR : 0);
}

void check_written(int result) {
  if (result < 0) fail_to_write_cache();
}

}  // namespace

std::optional<std::string> path_inside(std::string_view path) {
  std::vector<std::string_view> components;
  while (!path.empty()) {
    const std::string_view component = take_component(path);
    if (component == "..") {
      if (components.empty()) return std::nullopt;
      components.pop_back();
    } else if (!component.empty() && component != ".") {
      components.push_back(component);
    }
  }
  return fmt::format("{}", fmt::join(components, "/"));
}

FileTree::FileTree(const std::string& staging) : staging_(open(staging.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC)) {
  check_written(staging_.get());
}

void FileTree::add(FileEntry entry, const ByteStream& contents) {
  files_.add(1);
  bytes_.add(entry.path.size() + entry.target.size());
  entry.path = checked_entry_path(entry.path);
  if (entry.kind == EntryKind::symbolic_link) {
    if (entry.target.empty() || entry.target.size() >= PATH_MAX) reject_entry(entry.path, "has an invalid target");
    entry.owner.permissions = ACCESSPERMS;
  }
  if (entry.kind == EntryKind::file) entry.target = stage(entry, contents);
  additions_.push_back(
      {std::move(entry.path), std::make_shared<Inode>(Inode{entry.kind, entry.owner, std::move(entry.target)})});
}

void FileTree::add_layer_entry(const FileEntry& entry, const ByteStream& contents) {
  std::string path = checked_entry_path(entry.path);
  // AUFS has directories with such names for its own use. Their contents are hidden like any other whiteout's.
  if (!path.starts_with(whiteout_prefix) && !path.contains("/.wh.")) return add(entry, contents);
  files_.add(1);
  if (name_part(path).starts_with(whiteout_prefix)) whiteouts_.push_back(std::move(path));
}

std::string FileTree::stage(const FileEntry& entry, const ByteStream& contents) {
  bytes_.add(entry.size);
  std::string name = std::to_string(staged_count_++);
  Descriptor file(openat(staging_.get(), name.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR));
  check_written(file.get());
  write_stream(contents, file.get());
  check_written(ftruncate(file.get(), static_cast<off_t>(entry.size)));  // a sparse file may end with a hole
  const std::array<timespec, 2> times{{{entry.modified, 0}, {entry.modified, 0}}};
  check_written(futimens(file.get(), times.data()));
  check_written(close(file.release()));
  return name;
}

void FileTree::finish_layer() {
  std::set<std::string_view> added;
  if (!whiteouts_.empty())
    for (const Addition& addition : additions_) added.insert(addition.path);
  // A whiteout can remove a link that a deeper whiteout would otherwise follow.
  std::ranges::stable_sort(whiteouts_, {}, [](const std::string& path) { return std::ranges::count(path, '/'); });
  for (const std::string& whiteout : whiteouts_) apply_whiteout(whiteout, added);
  for (const Addition& addition : additions_) apply_addition(addition);
  whiteouts_.clear();
  additions_.clear();
}

FileTree::Inode* FileTree::find_directory(std::string_view path, Missing missing) {
  std::vector<Inode*> ancestors{&root_};
  std::vector<std::string_view> remaining{path};  // the path, and the targets of the links that are being followed
  int links = 0;
  while (!remaining.empty()) {
    if (remaining.back().empty()) {
      remaining.pop_back();
      continue;
    }
    const std::string_view name = take_component(remaining.back());
    if (name == ".." && ancestors.size() > 1) ancestors.pop_back();
    if (name.empty() || name == "." || name == "..") continue;

    auto& children = ancestors.back()->children;
    const auto found = children.find(name);
    Inode* child = found == children.end() ? nullptr : found->second.get();
    if (child != nullptr && child->kind == EntryKind::symbolic_link) {
      if (++links > symbolic_links_max) return nullptr;
      if (child->target.starts_with('/')) ancestors.resize(1);
      remaining.emplace_back(child->target);
      continue;
    }
    if (child == nullptr || child->kind != EntryKind::directory) {
      // An archive need not list parent directories. They replace a file of their name, but not the target of a link.
      if (missing == Missing::fail || (child != nullptr && remaining.size() > 1)) return nullptr;
      files_.add(1);
      child = (children[std::string(name)] = std::make_shared<Inode>()).get();
    }
    ancestors.push_back(child);
    if (ancestors.size() > directory_depth_max) reject_entry(path, "is nested too deeply");
  }
  return ancestors.back();
}

void FileTree::apply_whiteout(std::string_view path, const std::set<std::string_view>& added) {
  // If this layer replaces a link with a directory, whiteouts in that directory must not hit the link's target.
  for (std::string_view above = parent_part(path); !above.empty(); above = parent_part(above)) {
    const Inode* const parent = added.contains(above) ? find_directory(parent_part(above), Missing::fail) : nullptr;
    if (parent == nullptr) continue;
    const auto replaced = parent->children.find(name_part(above));
    if (replaced != parent->children.end() && replaced->second->kind == EntryKind::symbolic_link) return;
  }
  Inode* const directory = find_directory(parent_part(path), Missing::fail);
  if (directory == nullptr) return;
  if (name_part(path) == opaque_marker) directory->children.clear();
  directory->children.erase(std::string(name_part(path).substr(whiteout_prefix.size())));
}

std::shared_ptr<FileTree::Inode> FileTree::hard_link_target(const Addition& link) {
  const std::optional<std::string> path = path_inside(link.inode->target);
  if (const Inode* const directory = path ? find_directory(parent_part(*path), Missing::fail) : nullptr) {
    const auto found = directory->children.find(name_part(*path));
    if (found != directory->children.end() && found->second->kind != EntryKind::directory) return found->second;
  }
  reject_entry(link.path, fmt::format("is a hard link to {}, which is not a file of the image",
                                      tools::visible(link.inode->target)));
}

void FileTree::apply_addition(const Addition& addition) {
  const bool is_directory = addition.inode->kind == EntryKind::directory;
  if (addition.path.empty()) {
    if (!is_directory) reject_entry("/", "is not a directory");
    root_.owner = addition.inode->owner;
    return;
  }
  auto inode = addition.inode->kind == EntryKind::hard_link ? hard_link_target(addition) : addition.inode;
  Inode* const parent = find_directory(parent_part(addition.path), Missing::create);
  if (parent == nullptr) reject_entry(addition.path, "is under a symbolic link that does not lead to a directory");
  std::shared_ptr<Inode>& slot = parent->children[std::string(name_part(addition.path))];
  if (is_directory && slot && slot->kind == EntryKind::directory)
    slot->owner = inode->owner;
  else
    slot = std::move(inode);
}

FileOwners FileTree::write(const std::string& root) {
  const Descriptor directory(open(root.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC));
  check_written(directory.get());
  FileOwners owners;
  write_inode(root_, directory.get(), "", owners);
  return owners;
}

/// `path` is absolute within the image, except that the root is "".
void FileTree::write_inode(Inode& inode, int root, const std::string& path, FileOwners& owners) {
  if (inode.kind == EntryKind::device) return;
  if (path.size() >= PATH_MAX || name_part(path).size() > NAME_MAX) reject_entry(path, "has too long a name");
  const char* const relative = path.empty() ? "." : &path[1];
  const mode_t permissions = permissions_in_cache(inode.kind, inode.owner.permissions);
  if (inode.owner.user != 0 || inode.owner.group != 0 || inode.owner.permissions != permissions)
    owners.emplace(path.empty() ? "/" : path, inode.owner);

  if (!inode.written_path.empty()) return check_written(linkat(root, inode.written_path.c_str(), root, relative, 0));
  inode.written_path = relative;
  if (inode.kind == EntryKind::file) check_written(renameat(staging_.get(), inode.target.c_str(), root, relative));
  if (inode.kind == EntryKind::fifo) check_written(mkfifoat(root, relative, S_IRUSR));
  if (inode.kind == EntryKind::directory && !path.empty()) check_written(mkdirat(root, relative, S_IRWXU));
  if (inode.kind == EntryKind::symbolic_link)
    check_written(symlinkat(inode.target.c_str(), root, relative));
  else
    check_written(fchmodat(root, relative, permissions, 0));

  for (const auto& [name, child] : inode.children) write_inode(*child, root, fmt::format("{}/{}", path, name), owners);
  // Tools disagree about the times of directories and links. A constant makes every form of an image the same.
  constexpr std::array<timespec, 2> epoch{};
  if (inode.kind != EntryKind::file) check_written(utimensat(root, relative, epoch.data(), AT_SYMLINK_NOFOLLOW));
}

}  // namespace orrery::programs::image_store
