// Old output is freed by punching a hole into the file, so offsets stay valid in both processes.
#include "tools/engine/executor/captured_output.hpp"

#include <algorithm>
#include <cerrno>
#include <system_error>

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

namespace orrery::tools {

CapturedOutput::CapturedOutput() : file_(memfd_create("output", MFD_CLOEXEC)) {
  if (!file_) throw std::system_error(errno, std::generic_category(), "cannot start a process: memfd_create");
  fcntl(file_.number(), F_SETFL, O_APPEND);
}

std::uint64_t CapturedOutput::size() const {
  struct stat status {};
  return fstat(file_.number(), &status) == 0 ? static_cast<std::uint64_t>(status.st_size) : 0;
}

std::string CapturedOutput::between(std::uint64_t begin, std::uint64_t end) const {
  if (end <= begin) return {};
  std::string text(end - begin, '\0');
  const ssize_t got = pread(file_.number(), text.data(), text.size(), static_cast<off_t>(begin));
  text.resize(got > 0 ? static_cast<std::size_t>(got) : 0);
  return text;
}

std::string CapturedOutput::tail_after(std::uint64_t begin) const {
  const std::uint64_t end = size();
  return between(std::max(begin, end - std::min(end, tail_bytes)), end);
}

void CapturedOutput::discard_before(std::uint64_t offset) {
  constexpr std::uint64_t worthwhile = 1 << 20;
  if (offset < discarded_ + worthwhile) return;
  discarded_ = offset - tail_bytes;
  static_cast<void>(
      fallocate(file_.number(), FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, 0, static_cast<off_t>(discarded_)));
}

}  // namespace orrery::tools
