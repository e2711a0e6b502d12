// The device and inode numbers that a node sees. The host's differ between runs and machines, so each device and each
// file on it is numbered in the order of first sight.
#pragma once

#include <compare>
#include <map>
#include <optional>
#include <set>

#include <sys/types.h>

namespace orrery::programs {

struct FileId {
  dev_t device = 0;
  ino_t inode = 0;

  // NOLINTNEXTLINE(modernize-use-nullptr): the comparison has a 0 in it that nobody writes
  auto operator<=>(const FileId&) const = default;
};

class InodeNumbers {
 public:
  /// The inode number that the node sees for a file of the host.
  [[nodiscard]] ino_t number_of(dev_t host_device, ino_t host_inode) { return id_of({host_device, host_inode}).inode; }
  /// Likewise for a socket.
  [[nodiscard]] ino_t socket_number(ino_t host_inode);

  /// The node's ID for one of the host's; a new one at first sight.
  [[nodiscard]] FileId id_of(FileId host);
  [[nodiscard]] std::optional<FileId> find(FileId host) const;
  /// The node's number for one of the host's devices.
  [[nodiscard]] dev_t device_of(dev_t host_device);
  /// An ID that no file has had on one of the node's devices.
  [[nodiscard]] FileId allocate(dev_t device) { return {device, ++last_inodes_[device]}; }
  /// Several of the host's IDs may stand for one file, as on overlayfs.
  void assign(FileId host, FileId id) { ids_[host] = id; }
  void assign_device(dev_t host_device, dev_t device) { devices_[host_device] = device; }

  /// Declares that a device of the host outlives the node's mounts.
  void keep_across_reboots(dev_t host_device) { persistent_.insert(host_device); }
  /// Forgets all other devices, because the host reuses their numbers.
  void reboot();

 private:
  std::map<FileId, FileId> ids_;
  std::map<dev_t, dev_t> devices_;
  std::map<dev_t, ino_t> last_inodes_;
  std::set<dev_t> persistent_;
  unsigned last_minor_ = 0;
};

}  // namespace orrery::programs
