// The state of a node's files. It outlives the node's processes and its kernel.
#pragma once

#include "tools/intercept/linux/fs/disk_faults.hpp"
#include "tools/intercept/linux/fs/file_status.hpp"
#include "tools/intercept/linux/fs/file_system.hpp"
#include "tools/intercept/linux/fs/inode_numbers.hpp"

namespace orrery::programs {

struct NodeDisk {
  NodeDisk(FileSystemKind rules, const Places& places) : files(rules, places), faults(places), status(places, inodes) {}
  NodeDisk(const NodeDisk&) = delete;
  NodeDisk& operator=(const NodeDisk&) = delete;

  /// For a new container image. Files in the places that have stayed the same keep their owners and times.
  void set_places(const Places& places) {
    files.set_places(places);
    faults.set_places(places);
    status.set_places(places);
  }

  FileSystem files;
  DiskFaults faults;
  InodeNumbers inodes;
  FileStatus status;
};

}  // namespace orrery::programs
