// Where the nodes' files are stored on the host. Each node has a subdirectory of its simulation's temporary directory,
// which is in memory (/dev/shm) where possible.
#pragma once

#include <filesystem>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <sys/types.h>

#include "tools/intercept/linux/fs/file_owner.hpp"
#include "tools/intercept/linux/fs/fixed_paths.hpp"
#include "tools/intercept/linux/io/descriptor.hpp"

namespace orrery::programs {

/// A path mapping: what a program writes under the directory `seen` is stored in the host directory `kept`.
struct Place {
  std::string seen;
  std::string kept{};   ///< empty: it is in memory, and not on the node's disk
  std::string lower{};  ///< for an overlay, the host directory that shows through
  bool is_read_only = false;
  bool is_shared = false;  ///< other nodes see the same files
};

/// All directories that one node may write to.
struct Places {
  Place home;  ///< the initial working directory; the node sees the same path in every run
  /// Overlays on the host's /tmp, /var and the directory where Orrery was started. With an image: its volumes, and last
  /// its root, which is seen as "". The first one that contains a path applies.
  std::vector<Place> over;
  std::string own{};  ///< what the host paths of its private directories begin with, if `home` is shared
  std::shared_ptr<const ContainerImage> image{};  ///< null: the node sees the host's files
  std::shared_ptr<SharedOwners> shared_owners{};
  FileOwner home_owner{};  ///< of `home`, and of the files that the node has not created in it
  std::shared_ptr<const ContainerImage> first_image{};  ///< if `image` has replaced it: the one that filled the volumes
  FixedPaths fixed_paths{};                             ///< without an image

  /// The member of `over` that applies to a path; null if there is none.
  [[nodiscard]] const Place* place_of(std::string_view seen) const;
  /// Where the host has a file that the node sees and has not changed.
  [[nodiscard]] std::string original(const std::string& seen) const;
  /// Translates a path that the program sees to its host path. Empty if it is outside the node's directories.
  [[nodiscard]] std::string kept(std::string_view seen) const;
  /// Translates a host path for use in messages: the path that the program sees, relative to `home` if inside it.
  [[nodiscard]] std::string name_of(std::string_view kept) const;
  /// A directory of the simulator's, which the node does not see.
  [[nodiscard]] std::string scratch() const { return (own.empty() ? home.kept : own) + ".scratch"; }
  /// The host paths of `home` and of all overlays.
  [[nodiscard]] std::vector<std::string> roots() const;
};

/// Whether `path` is the directory `folder` or lies under it.
[[nodiscard]] bool is_within(std::string_view path, std::string_view folder);

/// Owns the temporary directory of one simulation, and removes it on destruction.
class Folders {
 public:
  Folders() = default;
  /// `base`: where to create it, instead of /dev/shm.
  explicit Folders(std::filesystem::path base) : base_(std::move(base)) {}
  Folders(const Folders&) = delete;
  Folders& operator=(const Folders&) = delete;
  ~Folders();
  /// Returns the node's directories, creating them if needed. Files that the node wrote earlier are preserved.
  [[nodiscard]] Places of(const std::string& node) { return of(node, node); }
  /// Nodes that are given the same `home` share their working directory.
  [[nodiscard]] Places of(const std::string& node, const std::string& home);
  /// Likewise, but with nothing in Places::over.
  [[nodiscard]] Places without_overlays(const std::string& node, const std::string& home);
  /// Removes the node's directories.
  void clear(const std::string& node);
  /// Creates the temporary directory if needed, and returns it. Only the process that has created it removes it.
  const std::filesystem::path& create();
  /// Chooses a file system that can hold the writable layer of an image. It has no effect after create().
  void expect_images() { has_images_ = true; }

 private:
  std::filesystem::path base_;
  std::filesystem::path all_;
  Descriptor in_use_;
  pid_t creator_ = 0;
  bool has_images_ = false;
  std::shared_ptr<SharedOwners> shared_owners_ = std::make_shared<SharedOwners>();
};

}  // namespace orrery::programs
