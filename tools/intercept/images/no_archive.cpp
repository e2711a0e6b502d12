// Replaces archives.cpp where libarchive is not installed. Unpacked directories and cached images still work.
#include "tools/base/console/failure.hpp"
#include "tools/intercept/images/archives.hpp"

namespace orrery::programs::image_store {

bool has_libarchive() { return false; }

ByteStream decompressed(const ByteStream& /*compressed*/) { throw tools::BadInput(without_libarchive); }

void read_tar(const ByteStream& /*archive*/,
              const std::function<void(const FileEntry&, const ByteStream&)>& /*visit*/) {
  throw tools::BadInput(without_libarchive);
}

void list_tar(int /*descriptor*/, const std::function<void(const FileEntry&, std::uint64_t)>& /*visit*/) {
  throw tools::BadInput(without_libarchive);
}

void write_tar(const std::function<void(std::string_view)>& /*output*/,
               const std::function<void(const AddTarMember&)>& /*fill*/) {
  throw tools::BadInput(without_libarchive);
}

}  // namespace orrery::programs::image_store
