// Each device has its own counter, so the number of libraries that a program loads does not shift its files' numbers.
#include "tools/intercept/linux/fs/inode_numbers.hpp"

#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include "tools/intercept/linux/io/descriptor.hpp"

namespace orrery::programs {

ino_t InodeNumbers::socket_number(ino_t host_inode) {
  static const dev_t sockfs = [] {
    const Descriptor any(socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
    struct stat status {};
    fstat(any.get(), &status);
    return status.st_dev;
  }();
  return number_of(sockfs, host_inode);
}

FileId InodeNumbers::id_of(FileId host) {
  if (const std::optional<FileId> known = find(host)) return *known;
  return ids_[host] = allocate(device_of(host.device));
}

std::optional<FileId> InodeNumbers::find(FileId host) const {
  const auto found = ids_.find(host);
  return found == ids_.end() ? std::nullopt : std::optional(found->second);
}

dev_t InodeNumbers::device_of(dev_t host_device) {
  const auto [entry, is_new] = devices_.try_emplace(host_device);
  if (is_new) entry->second = makedev(0, ++last_minor_);
  return entry->second;
}

void InodeNumbers::reboot() {
  std::erase_if(ids_, [&](const auto& each) { return !persistent_.contains(each.first.device); });
  std::erase_if(devices_, [&](const auto& each) { return !persistent_.contains(each.first); });
}

}  // namespace orrery::programs
