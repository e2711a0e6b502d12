// Move assignment swaps, so the descriptor that is replaced is closed with the source.
#include "tools/intercept/linux/io/descriptor.hpp"

#include <cerrno>
#include <utility>

#include <poll.h>
#include <unistd.h>

namespace orrery::programs {

Descriptor& Descriptor::operator=(Descriptor&& other) noexcept {
  std::swap(number_, other.number_);
  return *this;
}

Descriptor::~Descriptor() {
  if (number_ >= 0) close(number_);  // NOLINT(*.UndefinedBinaryOperatorResult)
}

int Descriptor::release() { return std::exchange(number_, -1); }

bool write_fully(int descriptor, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t written = ::write(descriptor, bytes.data(), bytes.size());
    if (written < 0 && errno != EINTR && errno != EAGAIN) return false;
    if (written > 0) bytes.remove_prefix(static_cast<std::size_t>(written));
    if (pollfd room{descriptor, POLLOUT, 0}; written < 0) poll(&room, 1, -1);
  }
  return true;
}

}  // namespace orrery::programs
