// Decompresses streams and parses and builds tar archives. Nothing here writes a file. All functions throw BadInput for
// damaged input.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "tools/intercept/images/image.hpp"
#include "tools/intercept/images/streams.hpp"

namespace orrery::programs::image_store {

/// A member of a tar archive, or a file of an unpacked directory.
struct FileEntry {
  enum class Kind : std::uint8_t { file, directory, symbolic_link, hard_link, fifo, device };

  Kind kind = Kind::file;
  std::string path{};    ///< as written; not to be trusted
  std::string target{};  ///< of a link
  ImageFileOwner owner{};
  std::int64_t modified = 0;  ///< seconds since 1970
  std::uint64_t size = 0;
};

/// Whether decompressed() would change the stream, of which this reads the beginning.
[[nodiscard]] bool is_compressed(const ByteStream& stream);

/// Decompresses gzip, zstd, xz or bzip2.
[[nodiscard]] ByteStream decompressed(const ByteStream& compressed);

/// Visits the members of an uncompressed archive in order. It may leave the end of the stream unread.
void read_tar(const ByteStream& archive,
              const std::function<void(const FileEntry&, const ByteStream& contents)>& visit);

/// Visits the members of an uncompressed archive with the offsets of their contents, which it does not read.
void list_tar(int descriptor, const std::function<void(const FileEntry&, std::uint64_t offset)>& visit);

/// Adds a member. `contents` is read only for a regular file, and must have its size.
using AddTarMember = std::function<void(const FileEntry&, const ByteStream& contents)>;
/// Passes `output` the bytes of a gzip-compressed archive with the members that `fill` adds.
void write_tar(const std::function<void(std::string_view)>& output,
               const std::function<void(const AddTarMember&)>& fill);

}  // namespace orrery::programs::image_store
