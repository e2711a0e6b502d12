// The manifests, configurations and layers of an image are files in a directory or members of a tar archive. This
// class hides the difference.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "tools/intercept/images/cache.hpp"
#include "tools/intercept/linux/io/descriptor.hpp"

namespace orrery::programs::image_store {

/// Where a part of an image is stored.
struct BlobName {
  std::string path{};
  std::string digest{};  ///< of its bytes as stored; empty if the format does not give it
};

/// A range of bytes in an open file.
struct OpenBlob {
  Descriptor file;
  std::uint64_t offset = 0;
  std::uint64_t size = 0;
};

class Blobs {
 public:
  [[nodiscard]] static Blobs in_directory(std::string path);
  /// A compressed archive is first decompressed into a temporary file of the writer.
  [[nodiscard]] static Blobs in_archive(Descriptor file, CacheWriter& writer);

  /// Nothing if there is no such regular file.
  [[nodiscard]] std::optional<OpenBlob> open(const std::string& path) const;
  /// Reads a JSON document. Throws BadInput if it is missing, too large or has another digest.
  [[nodiscard]] std::string read(const BlobName& name) const;

 private:
  struct Member {
    std::uint64_t offset = 0;
    std::uint64_t size = 0;
    std::string link{};  // the member that it stands for
  };

  std::string directory_;
  Descriptor archive_;
  std::map<std::string, Member> members_;
};

/// Throws BadInput unless the digests are equal, or `expected` is empty.
void check_digest(const std::string& actual, const std::string& expected);

}  // namespace orrery::programs::image_store
