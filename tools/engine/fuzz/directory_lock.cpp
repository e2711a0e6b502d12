// This uses a POSIX lock, which child processes do not inherit. The workers of a killed campaign live on briefly, and
// an inherited flock() would block the campaign that resumes. POSIX locks also work on network file systems.
#include "tools/engine/fuzz/directory_lock.hpp"

#include <array>
#include <cerrno>
#include <string>
#include <string_view>
#include <system_error>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tools/base/console/failure.hpp"

namespace orrery::campaign {
namespace {

constexpr const char* lock_name = ".campaign.lock";

std::string host_name() {
  std::array<char, 256> name{};
  return gethostname(name.data(), name.size() - 1) == 0 ? name.data() : "";
}

/// The holder according to the lock file: `process 71 on node7`, or `process 71` on this machine. Empty if it is not
/// written yet.
std::string holder(int file) {
  std::array<char, 300> text{};
  const ssize_t size = pread(file, text.data(), text.size(), 0);
  const std::string_view words(text.data(), size < 0 ? 0 : static_cast<std::size_t>(size));
  const std::size_t blank = words.find(' ');
  if (blank == std::string_view::npos) return "";
  const std::string_view host = words.substr(blank + 1);
  return fmt::format(" (process {}{})", words.substr(0, blank), host == host_name() ? "" : fmt::format(" on {}", host));
}

/// Whether the path still refers to this file. The previous holder unlinks it when it finishes.
bool is_there(int file, const std::filesystem::path& path) {
  struct stat own {};
  struct stat named {};
  return fstat(file, &own) == 0 && stat(path.c_str(), &named) == 0 && own.st_ino == named.st_ino;
}

}  // namespace

DirectoryLock::DirectoryLock(const std::filesystem::path& folder) : path_(folder / lock_name) {
  while (true) {
    file_ = open(path_.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0666);
    if (file_ < 0)
      throw tools::BadInput(
          fmt::format("{}: cannot be written: {}", folder.string(), std::generic_category().message(errno)));
    struct flock lock {};
    lock.l_type = F_WRLCK;
    lock.l_whence = SEEK_SET;
    const bool locked = fcntl(file_, F_SETLK, &lock) == 0;
    if (!locked && (errno == EACCES || errno == EAGAIN)) {
      const std::string who = holder(file_);
      close(file_);
      throw tools::BadInput(fmt::format(
          "another campaign{} is writing to {}; use a different --out or wait for it to finish", who, folder.string()));
    }
    if (!locked || is_there(file_, path_)) break;
    close(file_);
  }
  const std::string words = fmt::format("{} {}", getpid(), host_name());
  if (ftruncate(file_, 0) != 0 || pwrite(file_, words.data(), words.size(), 0) < 0)
    return;  // the lock works without the holder's name
}

DirectoryLock::~DirectoryLock() {
  unlink(path_.c_str());
  close(file_);
}

}  // namespace orrery::campaign
