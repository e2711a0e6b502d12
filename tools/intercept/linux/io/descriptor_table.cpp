// Descriptors are duplicated with pidfd_getfd(2), so both processes share one open file description.
#include "tools/intercept/linux/io/descriptor_table.hpp"

#include <cstddef>
#include <utility>

#include <sys/syscall.h>
#include <unistd.h>

#include "tools/intercept/linux/io/host_limits.hpp"

namespace orrery::programs {

std::shared_ptr<File> DescriptorTable::find(int number) const {
  const auto index = static_cast<std::size_t>(number);
  return index < files_.size() ? files_[index] : nullptr;
}

void DescriptorTable::put(int number, std::shared_ptr<File> file) {
  const auto index = static_cast<std::size_t>(number);
  if (index >= files_.size()) files_.resize(index + 1);
  files_[index] = std::move(file);
}

void DescriptorTable::forget(unsigned first, unsigned last) {
  for (std::size_t index = first; index <= last && index < files_.size(); ++index) files_[index].reset();
}

Descriptor DescriptorTable::duplicate(pid_t process, int number) {
  require_host_descriptors();
  if (!pidfd_.is_open()) pidfd_ = Descriptor(static_cast<int>(syscall(SYS_pidfd_open, process, 0)));
  return Descriptor(static_cast<int>(syscall(SYS_pidfd_getfd, pidfd_.get(), number, 0)));
}

}  // namespace orrery::programs
