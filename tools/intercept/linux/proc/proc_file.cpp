// The offset is kept by the kernel, so lseek() and descriptors that are shared between processes work as usual.
// A seq_file may be positioned beyond its real end. Seeking in one runs the kernel's generator, so it fails exactly
// when a read would, for example with ESRCH after the process has been reaped.
#include "tools/intercept/linux/proc/proc_file.hpp"

#include <algorithm>
#include <cerrno>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include "tools/intercept/linux/proc/contents.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {

ProcFile::ProcFile(Descriptor duplicate, const struct stat& status)
    : HostFile(std::move(duplicate), status), path_(link_target(fmt::format("/proc/self/fd/{}", descriptor()))) {
  path_.erase(0, std::string_view("/proc/").size());
}

Answer ProcFile::read(Kernel& kernel, Thread& thread, const Transfer& transfer) {
  if (transfer.is_socket_call || (fcntl(descriptor(), F_GETFL) & (O_PATH | O_WRONLY)) != 0)
    return by_kernel();  // fails
  const off_t kept = lseek(descriptor(), 0, SEEK_CUR);
  const std::uint64_t offset = transfer.position.value_or(kept < 0 ? stream_offset_ : static_cast<std::uint64_t>(kept));
  if (offset == 0 || !content_) content_ = proc_content(kernel, thread, path_, descriptor());
  if (!content_) return by_kernel();
  const std::string_view part = std::string_view(*content_).substr(std::min(offset, content_->size()), transfer.size());
  if (!transfer.scatter(thread.memory(), 0, part)) return fails(EFAULT);
  if (!transfer.position && !part.empty()) {
    stream_offset_ = offset + part.size();
    if (kept >= 0 && lseek(descriptor(), kept + std::ssize(part), SEEK_SET) < 0) return fails(errno);
  }
  return returns(std::ssize(part));
}

}  // namespace orrery::programs
