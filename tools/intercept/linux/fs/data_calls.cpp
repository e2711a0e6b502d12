// System calls other than write() that change the content of a regular file or make it durable.
#include <algorithm>
#include <cerrno>
#include <string>

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "tools/intercept/linux/fs/seen_paths.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"
#include "tools/intercept/linux/syscalls/handlers.hpp"

namespace orrery::programs {
namespace {

/// Null unless the argument is a descriptor of one of the host's files. The process's descriptor table owns the result.
const HostFile* host_file_argument(Kernel& kernel, const Thread& thread, std::size_t index) {
  const std::shared_ptr<File> file = kernel.files.find(kernel, thread, thread.int_argument(index));
  return file ? file->as<HostFile>() : nullptr;
}

bool is_writable_regular(const HostFile* file) {
  return file != nullptr && file->type() == S_IFREG && (fcntl(file->descriptor(), F_GETFL) & O_ACCMODE) != O_RDONLY;
}

}  // namespace

Answer sys_truncate(Kernel& kernel, Thread& thread) {
  const ResolvedPath entry = resolve(thread, path_argument(thread, 0, false, true));
  if (!entry.file.is_open()) return by_kernel();
  const HostStatus file = host_status(entry.file.get());
  return kernel.file_calls.resize(kernel, thread, file, kernel.file_calls.kept_path(file), thread.argument(1));
}

Answer sys_ftruncate(Kernel& kernel, Thread& thread) {
  const HostFile* const file = host_file_argument(kernel, thread, 0);
  if (!is_writable_regular(file)) return by_kernel();
  const HostStatus host = host_status(file->descriptor());
  return kernel.file_calls.resize(kernel, thread, host, kernel.file_calls.kept_path(host), thread.argument(1));
}

/// The node's disk is usually in the host's memory, so a range that is allocated or zeroed becomes a hole.
Answer sys_fallocate(Kernel& kernel, Thread& thread) {
  const HostFile* const file = host_file_argument(kernel, thread, 0);
  const auto offset = static_cast<off_t>(thread.argument(2));
  const auto length = static_cast<off_t>(thread.argument(3));
  const std::uint64_t end = thread.argument(2) + thread.argument(3);
  if (!is_writable_regular(file) || offset < 0 || length <= 0 || static_cast<off_t>(end) < 0) return by_kernel();
  const HostStatus host = host_status(file->descriptor());
  const std::string& kept = kernel.file_calls.kept_path(host);
  if (kept.empty()) return returns(thread.execute());

  const bool keeps_size = (thread.int_argument(1) & FALLOC_FL_KEEP_SIZE) != 0;
  const int operation = thread.int_argument(1) & ~FALLOC_FL_KEEP_SIZE;
  const bool punches = operation == FALLOC_FL_PUNCH_HOLE && keeps_size;
  if (operation != 0 && operation != FALLOC_FL_ZERO_RANGE && !punches) return fails(EOPNOTSUPP);
  const auto size = static_cast<std::uint64_t>(host.status.st_size);
  if (const int error = kernel.disk.faults.write_error(kept, punches ? 0 : std::max(end, size) - size))
    return fails(error);
  if (const std::uint64_t from = thread.argument(2); operation != 0 && from < size) {
    if (const int error = kernel.file_calls.prepare_write(kernel, host, from, std::min(end, size) - from))
      return fails(error);
    if (fallocate(file->descriptor(), FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, offset, length) != 0)
      return fails(errno);
  }
  if (keeps_size || end <= size) return returns(0);
  kernel.disk.files.will_resize(kept, end);
  kernel.disk.status.note_modified(host, kernel.clock.wall());
  return ftruncate(file->descriptor(), static_cast<off_t>(end)) == 0 ? returns(0) : fails(errno);
}

Answer sys_copy_file_range(Kernel& kernel, Thread& thread) {
  const HostFile* const in = host_file_argument(kernel, thread, 0);
  const HostFile* const out = host_file_argument(kernel, thread, 2);
  if (in == nullptr || out == nullptr || in->type() != S_IFREG || out->type() != S_IFREG) return by_kernel();
  if (in->intercepts_data() || out->intercepts_data()) return fails(EXDEV);
  return kernel.file_calls.copy(kernel, thread, *in, *out, {thread.argument(1), thread.argument(3), 4});
}

/// Only shared mappings are intercepted.
Answer sys_mmap(Kernel& kernel, Thread& thread) {
  if ((thread.argument(2) & PROT_WRITE) == 0 || (thread.argument(3) & MAP_ANONYMOUS) != 0) return by_kernel();
  if (const HostFile* const file = host_file_argument(kernel, thread, 4); is_writable_regular(file))
    kernel.disk.files.will_map(kernel.file_calls.kept_path(host_status(file->descriptor())));
  return by_kernel();
}

Answer sys_msync(Kernel& kernel, Thread& thread) {
  if ((thread.argument(2) & MS_SYNC) == 0) return by_kernel();
  const std::string kept =
      kernel.disk.files.places().kept(mapping_at(thread.process->id, thread.argument(0)).value_or(Mapping{}).path);
  return kept.empty() ? by_kernel() : kernel.file_calls.sync(kernel, thread, PendingSync::Of::data, kept);
}

/// fsync and fdatasync.
Answer sys_fsync(Kernel& kernel, Thread& thread) {
  const HostFile* const file = host_file_argument(kernel, thread, 0);
  if (file == nullptr || (file->type() != S_IFREG && file->type() != S_IFDIR)) return by_kernel();
  const std::string& kept = kernel.file_calls.kept_path(host_status(file->descriptor()));
  if (kept.empty()) return by_kernel();
  using Of = PendingSync::Of;
  const Of of = file->type() == S_IFDIR ? Of::folder : thread.number() == SYS_fsync ? Of::file : Of::data;
  return kernel.file_calls.sync(kernel, thread, of, kept);
}

/// sync and syncfs.
Answer sys_sync(Kernel& kernel, Thread& thread) {
  return kernel.file_calls.sync(kernel, thread, PendingSync::Of::everything, {});
}

}  // namespace orrery::programs
