// Images are too large for memory, so their bytes pass in chunks from files through hashes and decompressors to files.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace orrery::programs::image_store {

/// Each call returns the next chunk, which is valid until the next call. An empty chunk is the end. Throws BadInput.
using ByteStream = std::function<std::string_view()>;

/// Reads `size` bytes of an open file from `offset`. The descriptor must outlive the stream.
[[nodiscard]] ByteStream file_stream(int descriptor, std::uint64_t offset, std::uint64_t size);

/// Writes the rest of the stream to an open file in the cache.
void write_stream(const ByteStream& stream, int descriptor);

/// Throws BadInput for a failed write to the cache, with errno as the reason.
[[noreturn]] void fail_to_write_cache();

}  // namespace orrery::programs::image_store
