// What the descriptors of a process refer to, as far as the simulator has needed to know. This is a cache: an entry is
// made at the first use of a descriptor and dropped before the process closes or replaces it.
#pragma once

#include <memory>
#include <vector>

#include <sys/types.h>

#include "tools/intercept/linux/io/descriptor.hpp"

namespace orrery::programs {

class File;

class DescriptorTable {
 public:
  /// Null if the descriptor is not cached.
  [[nodiscard]] std::shared_ptr<File> find(int number) const;
  void put(int number, std::shared_ptr<File> file);
  void forget(unsigned first, unsigned last);
  void clear() { files_.clear(); }
  void inherit(const DescriptorTable& parent) { files_ = parent.files_; }

  /// Duplicates a descriptor of the process into the simulator. The result is not open if there is no such descriptor.
  [[nodiscard]] Descriptor duplicate(pid_t process, int number);

 private:
  std::vector<std::shared_ptr<File>> files_;
  Descriptor pidfd_;
};

}  // namespace orrery::programs
