// Files are read with pread(), so that several streams can share the descriptor of one archive.
#include "tools/intercept/images/streams.hpp"

#include <algorithm>
#include <cerrno>
#include <cstring>

#include <fmt/format.h>
#include <unistd.h>

#include "tools/base/console/failure.hpp"
#include "tools/intercept/images/cache.hpp"

namespace orrery::programs::image_store {

ByteStream file_stream(int descriptor, std::uint64_t offset, std::uint64_t size) {
  constexpr std::uint64_t chunk_size = 1 << 17;
  return [descriptor, offset, size, buffer = std::string(std::min(size, chunk_size), '\0')]() mutable {
    if (size == 0) return std::string_view();
    const ssize_t count = pread(descriptor, buffer.data(), std::min(size, buffer.size()), static_cast<off_t>(offset));
    if (count < 0) throw tools::BadInput(fmt::format("cannot be read: {}", std::strerror(errno)));
    if (count == 0) throw tools::BadInput("was truncated while it was read");
    offset += static_cast<std::uint64_t>(count);
    size -= static_cast<std::uint64_t>(count);
    return std::string_view(buffer.data(), static_cast<std::size_t>(count));
  };
}

void write_stream(const ByteStream& stream, int descriptor) {
  for (std::string_view chunk = stream(); !chunk.empty(); chunk = stream())
    while (!chunk.empty()) {
      const ssize_t count = ::write(descriptor, chunk.data(), chunk.size());
      if (count < 0 && errno != EINTR) fail_to_write_cache();
      if (count > 0) chunk.remove_prefix(static_cast<std::size_t>(count));
    }
}

void fail_to_write_cache() {
  const int error = errno;
  throw tools::BadInput(fmt::format("cannot write to the image cache in {}: {}; {}set {} to another directory",
                                    cache_directory(), std::strerror(error),
                                    error == ENOSPC || error == EDQUOT ? "free some space, or " : "", cache_variable));
}

}  // namespace orrery::programs::image_store
