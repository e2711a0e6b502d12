// One thread runs at a time, so what is recorded before a call is what the call finds.
#include "tools/intercept/linux/fs/file_calls.hpp"

#include <algorithm>
#include <cerrno>

#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/uio.h>
#include <unistd.h>

#include "tools/intercept/linux/fs/seen_paths.hpp"
#include "tools/intercept/linux/io/host_limits.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"

namespace orrery::programs {
namespace {

constexpr Site sync_site{"disk.sync"};

std::uint64_t offset_in(const HostFile& file, std::optional<std::uint64_t> position) {
  return position ? *position : static_cast<std::uint64_t>(lseek(file.descriptor(), 0, SEEK_CUR));
}

/// How many of `wanted` bytes a read would return.
std::uint64_t readable_bytes(const HostFile& file, std::optional<std::uint64_t> position, std::uint64_t wanted) {
  if (file.type() == S_IFREG) {
    const std::uint64_t size = size_of_file(file.descriptor());
    return std::min(wanted, size - std::min(size, offset_in(file, position)));
  }
  int queued = 0;
  return ioctl(file.descriptor(), FIONREAD, &queued) == 0 ? std::min(wanted, static_cast<std::uint64_t>(queued))
                                                          : wanted;
}

}  // namespace

const std::string& FileCalls::kept_path(const HostStatus& file) {
  const auto [entry, is_new] = kept_paths_.try_emplace({file.status.st_dev, file.status.st_ino});
  if (is_new || (entry->second.empty() && file.status.st_nlink > 0))  // an O_TMPFILE may have been linked since
    entry->second = disk_.files.places().kept(file.path());
  return entry->second;
}

std::vector<std::string>& FileCalls::listing_of(const std::shared_ptr<File>& directory) {
  std::erase_if(listings_, [](const auto& each) { return each.first.expired(); });
  return listings_[directory];
}

bool FileCalls::is_unreadable(const HostFile& file, std::optional<std::uint64_t> position, std::uint64_t count) {
  return disk_.faults.has_unreadable() &&
         disk_.faults.is_unreadable(kept_path(host_status(file.descriptor())), offset_in(file, position), count);
}

Answer FileCalls::read(Thread&, const HostFile& file, const Transfer& transfer) {
  return is_unreadable(file, transfer.position, transfer.size()) ? fails(EIO) : by_kernel();
}

int FileCalls::prepare_write(const Kernel& kernel, const HostStatus& file, std::uint64_t from, std::uint64_t count) {
  if (count == 0) return 0;
  if (const std::string& kept = kept_path(file); !kept.empty()) {
    const auto size = static_cast<std::uint64_t>(file.status.st_size);
    if (const int error = disk_.faults.write_error(kept, std::max(from + count, size) - size)) return error;
    disk_.files.will_write(kept, from, count);
    disk_.faults.will_write(kept, from, count);
  }
  disk_.status.note_modified(file, kernel.clock.wall());
  return 0;
}

Answer FileCalls::write_synchronously(Kernel& kernel, Thread& thread, const HostStatus& file) {
  const std::int64_t result = thread.execute();
  const std::string& kept = kept_path(file);
  return result < 0 || kept.empty() ? returns(result) : sync(kernel, thread, PendingSync::Of::data, kept, result);
}

Answer FileCalls::write(Kernel& kernel, Thread& thread, const HostFile& file, const Transfer& transfer) {
  const int flags = fcntl(file.descriptor(), F_GETFL);
  const bool is_negative = static_cast<std::int64_t>(transfer.position.value_or(0)) < 0;
  if ((flags & O_ACCMODE) == O_RDONLY || transfer.is_socket_call || is_negative) return by_kernel();
  const HostStatus host = host_status(file.descriptor());
  const bool appends = (flags & O_APPEND) != 0 || (transfer.flags & RWF_APPEND) != 0;
  const std::uint64_t from =
      appends ? static_cast<std::uint64_t>(host.status.st_size) : offset_in(file, transfer.position);
  if (const int error = prepare_write(kernel, host, from, transfer.size())) return fails(error);
  require_host_space(kernel.sandbox.places().home.kept);
  const bool is_synchronous = (flags & O_DSYNC) != 0 || (transfer.flags & (RWF_DSYNC | RWF_SYNC)) != 0;
  return is_synchronous ? write_synchronously(kernel, thread, host) : by_kernel();
}

Answer FileCalls::copy(Kernel& kernel, Thread& thread, const HostFile& in, const HostFile& out, const Copy& call) {
  // A write that fails must not be recorded. The same call for 0 bytes reveals errors such as EXDEV.
  const int flags = fcntl(out.descriptor(), F_GETFL);
  if ((flags & O_ACCMODE) == O_RDONLY || (flags & O_APPEND) != 0) return by_kernel();
  SyscallRequest probe = thread.call.request;
  probe.arguments.at(call.size_index) = 0;
  if (const std::int64_t result = thread.tracee.execute(probe); result < 0) return returns(result);

  const auto in_position = thread.memory().get<std::uint64_t>(call.in_offset_at);
  const std::uint64_t wanted = Transfer{{{0, thread.argument(call.size_index)}}}.size();
  const std::uint64_t count = readable_bytes(in, in_position, wanted);
  if (in.type() == S_IFREG && is_unreadable(in, in_position, count)) return fails(EIO);
  const HostStatus host = host_status(out.descriptor());
  const std::uint64_t from = offset_in(out, thread.memory().get<std::uint64_t>(call.out_offset_at));
  if (static_cast<std::int64_t>(from) < 0) return by_kernel();
  if (const int error = prepare_write(kernel, host, from, count)) return fails(error);
  require_host_space(kernel.sandbox.places().home.kept);
  // Unlike by_kernel(), execute() is never cut short by the watchdog.
  return (flags & O_DSYNC) != 0 ? write_synchronously(kernel, thread, host) : returns(thread.execute());
}

Answer FileCalls::resize(Kernel& kernel, Thread& thread, const HostStatus& file, const std::string& kept,
                         std::uint64_t size) {
  if (!S_ISREG(file.status.st_mode) || static_cast<std::int64_t>(size) < 0) return by_kernel();
  if (!kept.empty()) {
    if (const int error = disk_.faults.write_error(kept, 0)) return fails(error);
    disk_.files.will_resize(kept, size);
  }
  FileTimes& times = disk_.status.times(file, kernel.clock.wall());
  const std::int64_t result = thread.execute();
  if (result >= 0) times.modified = times.changed = to_timespec(kernel.clock.wall());
  return returns(result);
}

Answer FileCalls::sync(Kernel& kernel, Thread& thread, PendingSync::Of of, const std::string& kept,
                       std::int64_t result) {
  begun_.push_back(disk_.files.places().name_of(kept));
  const bool stalls = disk_.faults.has(DiskFault::Kind::stall, kept);
  if (!stalls && disk_.faults.has(DiskFault::Kind::lie, kept)) return returns(result);
  const Duration takes = kernel.random->pick_duration(sync_site, disk_.faults.sync_time(kept));
  WaitingSync waiting{thread.id(), disk_.files.begin_sync(of, kept), kernel.clock.now + takes, result};
  if (!stalls && takes == Duration(0)) return returns(finish(waiting));
  waiting_.push_back(std::move(waiting));
  return thread.block({Wait::OnSignal::ignore});
}

std::int64_t FileCalls::finish(const WaitingSync& waiting) {
  if (disk_.faults.fails(FailingCalls::sync, waiting.sync.path)) {
    disk_.files.fail_sync(waiting.sync);
    return -EIO;
  }
  if (!disk_.faults.has(DiskFault::Kind::lie, waiting.sync.path)) disk_.files.end_sync(waiting.sync);
  return waiting.result;
}

Duration FileCalls::next_time() const {
  Duration next = forever;
  for (const WaitingSync& each : waiting_)
    if (!disk_.faults.has(DiskFault::Kind::stall, each.sync.path)) next = std::min(next, each.due);
  return next;
}

std::vector<std::pair<pid_t, std::int64_t>> FileCalls::finish_syncs(Duration now) {
  std::vector<std::pair<pid_t, std::int64_t>> results;
  std::erase_if(waiting_, [&](const WaitingSync& each) {
    if (each.due > now || disk_.faults.has(DiskFault::Kind::stall, each.sync.path)) return false;
    results.emplace_back(each.thread, finish(each));
    return true;
  });
  return results;
}

}  // namespace orrery::programs
