// Limits on the size of an image. They are checked while it is read, so that a compression bomb stops early.
#pragma once

#include <cstdint>

#include "tools/intercept/images/streams.hpp"

namespace orrery::programs::image_store {

/// A running total. add() throws BadInput, which names the variable that raises the limit, once it is past the limit.
class Quota {
 public:
  /// Limited by ORRERY_IMAGE_MAX_SIZE.
  [[nodiscard]] static Quota of_bytes();
  /// Limited by ORRERY_IMAGE_MAX_FILES.
  [[nodiscard]] static Quota of_files();

  void add(std::uint64_t amount);
  /// Adds the bytes of the stream as they are read. This object must outlive the result.
  [[nodiscard]] ByteStream metered(ByteStream stream);

 private:
  Quota(const char* variable, const char* unit, std::uint64_t limit);

  const char* variable_;
  const char* unit_;
  std::uint64_t limit_;
  std::uint64_t used_ = 0;
};

}  // namespace orrery::programs::image_store
