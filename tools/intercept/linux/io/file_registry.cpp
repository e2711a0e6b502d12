// The kind of a file is determined from the descriptor, never from the path by which it was opened, so symbolic links
// and relative paths make no difference.
#include "tools/intercept/linux/io/file_registry.hpp"

#include <algorithm>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <linux/kcmp.h>
#include <linux/magic.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/statfs.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "algorithms/process/ensure.hpp"
#include "tools/intercept/linux/proc/proc_file.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {
namespace {

bool is_random_device(const struct stat& status) {
  return S_ISCHR(status.st_mode) && (status.st_rdev == makedev(1, 8) || status.st_rdev == makedev(1, 9));
}

bool is_in_proc(const Descriptor& file, const struct stat& status) {
  struct statfs system {};
  return S_ISREG(status.st_mode) && major(status.st_dev) == 0 && fstatfs(file.get(), &system) == 0 &&
         system.f_type == PROC_SUPER_MAGIC;
}

}  // namespace

FileRegistry::FileRegistry(const std::string& directory)
    : directory_(open(directory.c_str(), O_PATH | O_CLOEXEC)),
      listener_(socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0)),
      hangups_(epoll_create1(EPOLL_CLOEXEC)) {
  address_.sun_family = AF_UNIX;  // the path of the directory itself may be too long for a socket address
  fmt::format_to(address_.sun_path, "/proc/self/fd/{}/placeholders", directory_.get());
  unlink(address_.sun_path);
  ENSURE(::bind(listener_.get(), reinterpret_cast<const sockaddr*>(&address_), sizeof address_) == 0);
  ENSURE(listen(listener_.get(), 1) == 0);
}

std::shared_ptr<File> FileRegistry::find(Kernel& kernel, const Thread& thread, int number) {
  DescriptorTable& table = thread.process->descriptors;
  if (std::shared_ptr<File> known = table.find(number)) return known;
  Descriptor duplicate = table.duplicate(thread.process->id, number);
  if (!duplicate.is_open()) return nullptr;
  std::shared_ptr<File> file = identify(kernel, std::move(duplicate));
  table.put(number, file);
  return file;
}

std::shared_ptr<File> FileRegistry::identify(Kernel& kernel, Descriptor duplicate) {
  struct stat status {};
  fstat(duplicate.get(), &status);
  if (const auto found = placeholders_.find(status.st_ino); S_ISSOCK(status.st_mode) && found != placeholders_.end())
    return found->second.file;
  if (is_in_proc(duplicate, status)) return std::make_shared<ProcFile>(std::move(duplicate), status);
  if (std::shared_ptr<File> stream = kernel.streams.open(duplicate, status)) return stream;
  if (is_random_device(status)) return std::make_shared<RandomDevice>(std::move(duplicate), status);
  // Anonymous files have no type, or on some kernels that of an empty regular file.
  if ((status.st_mode & S_IFMT) == 0 || (S_ISREG(status.st_mode) && status.st_size == 0)) {
    // NOLINTNEXTLINE(clang-analyzer-cplusplus.Move): streams.open() takes the descriptor only if it returns a file
    const std::string name = link_target(fmt::format("/proc/self/fd/{}", duplicate.get()));
    if (name.starts_with("anon_inode:")) status.st_mode = 0;
    if (name == "anon_inode:[eventpoll]") return identify_epoll(std::move(duplicate), status);
    if (name == "anon_inode:[signalfd]") return std::make_shared<SignalFile>(std::move(duplicate), status);
  }
  return std::make_shared<HostFile>(std::move(duplicate), status);
}

/// All epoll instances share one inode, so they are told apart with kcmp(2).
std::shared_ptr<File> FileRegistry::identify_epoll(Descriptor duplicate, const struct stat& status) {
  std::erase_if(epolls_, [](const auto& epoll) { return epoll.use_count() == 1 && !epoll->has_simulated_members(); });
  const pid_t self = getpid();
  for (const std::shared_ptr<Epoll>& epoll : epolls_)
    if (syscall(SYS_kcmp, self, self, KCMP_FILE, long{epoll->descriptor()}, long{duplicate.get()}) == 0) return epoll;
  return epolls_.emplace_back(std::make_shared<Epoll>(std::move(duplicate), status));
}

std::int64_t FileRegistry::install(Thread& thread, const std::shared_ptr<SimulatedFile>& file, int flags) {
  const auto type = static_cast<unsigned>(SOCK_STREAM | (flags & (O_NONBLOCK | O_CLOEXEC)));
  const std::int64_t result = thread.tracee.execute({SYS_socket, {AF_UNIX, type}});
  if (result < 0) return result;
  const auto number = static_cast<int>(result);
  const Descriptor placeholder = thread.process->descriptors.duplicate(thread.process->id, number);
  ENSURE(::connect(placeholder.get(), reinterpret_cast<const sockaddr*>(&address_), sizeof address_) == 0);
  Descriptor other_end(accept4(listener_.get(), nullptr, nullptr, SOCK_CLOEXEC));
  struct stat status {};
  fstat(placeholder.get(), &status);
  epoll_event hangup{0, {.u64 = status.st_ino}};
  ENSURE(epoll_ctl(hangups_.get(), EPOLL_CTL_ADD, other_end.get(), &hangup) == 0);
  file->is_nonblocking = (flags & O_NONBLOCK) != 0;
  file->placeholder_inode = status.st_ino;
  placeholders_[status.st_ino] = {std::move(other_end), file, ++installed_};
  thread.process->descriptors.put(number, file);
  return result;
}

std::int64_t FileRegistry::install_copy(Thread& thread, const std::string& name, std::string_view content, int flags) {
  const BorrowedMemory label(thread.memory(), thread.tracee.registers().rsp, {name.c_str(), name.size() + 1});
  const std::int64_t result =
      thread.tracee.execute({SYS_memfd_create, {label.address(), (flags & O_CLOEXEC) != 0 ? MFD_CLOEXEC : 0U}});
  if (result < 0) return result;
  const Descriptor copy = thread.process->descriptors.duplicate(thread.process->id, static_cast<int>(result));
  ENSURE(pwrite(copy.get(), content.data(), content.size(), 0) == std::ssize(content));
  return result;
}

void FileRegistry::collect_hangups() {
  expects_close_ = false;
  if (placeholders_.empty()) return;
  std::vector<epoll_event> hangups(placeholders_.size());
  const int count = epoll_wait(hangups_.get(), hangups.data(), static_cast<int>(hangups.size()), 0);
  hangups.resize(static_cast<std::size_t>(std::max(count, 0)));
  std::vector<Placeholder> closed;
  for (const epoll_event& hangup : hangups) {
    closed.push_back(std::move(placeholders_.extract(std::uint64_t{hangup.data.u64}).mapped()));
    epoll_ctl(hangups_.get(), EPOLL_CTL_DEL, closed.back().other_end.get(), nullptr);
  }
  std::ranges::sort(closed, {}, &Placeholder::order);
  for (const Placeholder& placeholder : closed) placeholder.file->release();
}

}  // namespace orrery::programs
