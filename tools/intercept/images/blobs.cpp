// An archive is not extracted. Its members are listed once, and then read in place.
#include "tools/intercept/images/blobs.hpp"

#include <cerrno>
#include <cstring>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/intercept/images/archives.hpp"
#include "tools/intercept/images/limits.hpp"
#include "tools/intercept/images/sha256.hpp"

namespace orrery::programs::image_store {
namespace {

/// Nothing if it is not a regular file.
std::optional<std::uint64_t> regular_file_size(const Descriptor& file) {
  struct stat status {};
  if (fstat(file.get(), &status) != 0 || !S_ISREG(status.st_mode)) return std::nullopt;
  return static_cast<std::uint64_t>(status.st_size);
}

}  // namespace

Blobs Blobs::in_directory(std::string path) {
  Blobs blobs;
  blobs.directory_ = std::move(path);
  return blobs;
}

Blobs Blobs::in_archive(Descriptor file, CacheWriter& writer) {
  const auto stored = [&] { return file_stream(file.get(), 0, regular_file_size(file).value_or(0)); };
  if (is_compressed(stored())) {
    Descriptor plain = writer.temporary_file();
    Quota bytes = Quota::of_bytes();
    write_stream(bytes.metered(decompressed(stored())), plain.get());
    file = std::move(plain);
  }
  Blobs blobs;
  Quota files = Quota::of_files();
  const std::uint64_t size = regular_file_size(file).value_or(0);
  lseek(file.get(), 0, SEEK_SET);
  list_tar(file.get(), [&](const FileEntry& entry, std::uint64_t offset) {
    files.add(1);
    if (offset > size || entry.size > size - offset)
      throw tools::BadInput(fmt::format("the archive is truncated: it ends within {}", tools::visible(entry.path)));
    const std::optional<std::string> path = path_inside(entry.path);
    if (!path) return;
    if (entry.kind == FileEntry::Kind::file) blobs.members_[*path] = {offset, entry.size};
    // `docker save` stores a repeated layer as a link.
    const std::string base = entry.kind == FileEntry::Kind::symbolic_link ? *path + "/../" : "";
    if (const auto link = entry.target.empty() ? std::nullopt : path_inside(base + entry.target);
        link && !link->empty())
      blobs.members_[*path] = {.link = *link};
  });
  blobs.archive_ = std::move(file);
  return blobs;
}

std::optional<OpenBlob> Blobs::open(const std::string& path) const {
  const std::optional<std::string> inside = path_inside(path);
  if (!inside) return std::nullopt;
  if (!archive_.is_open()) {
    Descriptor file(::open(fmt::format("{}/{}", directory_, *inside).c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC));
    if (const int error = errno; !file.is_open() && error != ENOENT && error != ENOTDIR)
      throw tools::BadInput(fmt::format("cannot read {}: {}", tools::visible(path), std::strerror(error)));
    const std::optional<std::uint64_t> size = regular_file_size(file);
    if (!size) return std::nullopt;
    return OpenBlob{std::move(file), 0, *size};
  }
  constexpr int links_max = 8;
  auto member = members_.find(*inside);
  for (int links = 0; member != members_.end() && links < links_max; ++links) {
    if (member->second.link.empty())
      return OpenBlob{Descriptor(fcntl(archive_.get(), F_DUPFD_CLOEXEC, 0)), member->second.offset,
                      member->second.size};
    member = members_.find(member->second.link);
  }
  return std::nullopt;
}

std::string Blobs::read(const BlobName& name) const {
  constexpr std::uint64_t document_size_max = 16'000'000;
  const std::optional<OpenBlob> blob = open(name.path);
  if (!blob) throw tools::BadInput(fmt::format("{} is missing", tools::visible(name.path)));
  try {
    if (blob->size > document_size_max) throw tools::BadInput("too large; expected a JSON document of at most 16 MB");
    std::string bytes;
    const ByteStream stream = file_stream(blob->file.get(), blob->offset, blob->size);
    for (std::string_view chunk = stream(); !chunk.empty(); chunk = stream()) bytes += chunk;
    check_digest(digest_of(bytes), name.digest);
    return bytes;
  } catch (const tools::BadInput& error) {
    throw tools::BadInput(fmt::format("{}: {}", tools::visible(name.path), error.what()));
  }
}

void check_digest(const std::string& actual, const std::string& expected) {
  if (!expected.empty() && actual != expected)
    throw tools::BadInput(fmt::format("corrupt: its digest is {}, expected {}", actual, expected));
}

}  // namespace orrery::programs::image_store
