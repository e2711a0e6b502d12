// libarchive pulls its input through a C callback. An exception must not unwind through C, so the callback stores it,
// and it is thrown again when libarchive has returned.
#include "tools/intercept/images/archives.hpp"

#include <exception>
#include <memory>
#include <new>
#include <utility>

#include <archive.h>
#include <archive_entry.h>
#include <fmt/format.h>
#include <sys/stat.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"

namespace orrery::programs::image_store {
namespace {

class ArchiveReader {
 public:
  ArchiveReader() {
    if (!handle_) throw std::bad_alloc();
    archive_read_support_format_empty(get());
  }
  ArchiveReader(const ArchiveReader&) = delete;
  ArchiveReader& operator=(const ArchiveReader&) = delete;

  [[nodiscard]] archive* get() const { return handle_.get(); }

  void open(ByteStream input) {
    input_ = std::move(input);
    if (archive_read_open(get(), this, nullptr, pull, nullptr) != ARCHIVE_OK) fail();
  }

  /// Null at the end of the archive.
  archive_entry* next_header() {
    archive_entry* header = nullptr;
    const int status = archive_read_next_header(get(), &header);
    // libarchive warns of a name that is not valid in the locale, and then leaves its bytes as they are.
    if (input_error_ || (status != ARCHIVE_OK && status != ARCHIVE_WARN && status != ARCHIVE_EOF)) fail();
    return status == ARCHIVE_EOF ? nullptr : header;
  }

  std::string_view next_chunk() {
    const la_ssize_t count = archive_read_data(get(), buffer_.data(), buffer_.size());
    if (input_error_ || count < 0) fail();
    return {buffer_.data(), static_cast<std::size_t>(count)};
  }

  [[noreturn]] void fail() const {
    if (input_error_) std::rethrow_exception(input_error_);
    const char* const reason = archive_error_string(get());
    throw tools::BadInput(
        fmt::format("truncated, corrupt or not a tar archive ({})", reason == nullptr ? "unexpected end" : reason));
  }

 private:
  static la_ssize_t pull(archive* /*handle*/, void* context, const void** bytes) {
    auto& reader = *static_cast<ArchiveReader*>(context);
    try {
      const std::string_view chunk = reader.input_();
      *bytes = chunk.data();
      return static_cast<la_ssize_t>(chunk.size());
    } catch (...) {
      reader.input_error_ = std::current_exception();
      return ARCHIVE_FATAL;
    }
  }

  ByteStream input_;
  std::exception_ptr input_error_;
  std::string buffer_ = std::string(1 << 17, '\0');
  std::unique_ptr<archive, int (*)(archive*)> handle_{archive_read_new(), archive_read_free};
};

FileEntry::Kind kind_in_header(archive_entry* header) {
  if (archive_entry_hardlink(header) != nullptr) return FileEntry::Kind::hard_link;
  switch (archive_entry_filetype(header)) {
    case S_IFREG:
      return FileEntry::Kind::file;
    case S_IFDIR:
      return FileEntry::Kind::directory;
    case S_IFLNK:
      return FileEntry::Kind::symbolic_link;
    case S_IFIFO:
      return FileEntry::Kind::fifo;
    default:
      return FileEntry::Kind::device;
  }
}

FileEntry entry_in_header(archive_entry* header) {
  const auto text = [](const char* bytes) { return std::string(bytes == nullptr ? "" : bytes); };
  FileEntry entry{.kind = kind_in_header(header), .path = text(archive_entry_pathname(header))};
  const bool is_hard_link = entry.kind == FileEntry::Kind::hard_link;
  entry.target = text(is_hard_link ? archive_entry_hardlink(header) : archive_entry_symlink(header));
  const la_int64_t user = archive_entry_uid(header);
  const la_int64_t group = archive_entry_gid(header);
  if (!std::in_range<uid_t>(user) || !std::in_range<gid_t>(group))
    throw tools::BadInput(fmt::format("{} has the invalid owner {}:{}", tools::visible(entry.path), user, group));
  entry.owner = {static_cast<uid_t>(user), static_cast<gid_t>(group), archive_entry_perm(header) & ALLPERMS};
  entry.modified = archive_entry_mtime(header);
  entry.size = static_cast<std::uint64_t>(archive_entry_size(header));
  return entry;
}

using TarHeader = std::unique_ptr<archive_entry, void (*)(archive_entry*)>;

TarHeader header_for(const FileEntry& entry) {
  TarHeader header(archive_entry_new(), archive_entry_free);
  if (!header) throw std::bad_alloc();
  mode_t type = entry.kind == FileEntry::Kind::directory ? S_IFDIR : S_IFREG;
  if (entry.kind == FileEntry::Kind::symbolic_link) {
    type = S_IFLNK;
    archive_entry_copy_symlink(header.get(), entry.target.c_str());
  }
  archive_entry_copy_pathname(header.get(), entry.path.c_str());
  archive_entry_set_mode(header.get(), type | entry.owner.permissions);
  archive_entry_set_uid(header.get(), entry.owner.user);
  archive_entry_set_gid(header.get(), entry.owner.group);
  archive_entry_set_mtime(header.get(), entry.modified, 0);
  archive_entry_set_size(header.get(), static_cast<la_int64_t>(entry.size));
  return header;
}

la_ssize_t append_to_string(archive* /*handle*/, void* text, const void* bytes, std::size_t size) {
  static_cast<std::string*>(text)->append(static_cast<const char*>(bytes), size);
  return static_cast<la_ssize_t>(size);
}

std::shared_ptr<ArchiveReader> open_decompressor(const ByteStream& compressed) {
  auto reader = std::make_shared<ArchiveReader>();
  archive_read_support_filter_gzip(reader->get());
  archive_read_support_filter_zstd(reader->get());
  archive_read_support_filter_xz(reader->get());
  archive_read_support_filter_bzip2(reader->get());
  archive_read_support_format_raw(reader->get());
  reader->open(compressed);
  return reader;
}

}  // namespace

bool is_compressed(const ByteStream& stream) {
  return archive_filter_code(open_decompressor(stream)->get(), 0) != ARCHIVE_FILTER_NONE;
}

ByteStream decompressed(const ByteStream& compressed) {
  const auto reader = open_decompressor(compressed);
  return [reader, ended = reader->next_header() == nullptr]() mutable {
    const std::string_view chunk = ended ? std::string_view() : reader->next_chunk();
    ended = chunk.empty();
    return chunk;
  };
}

void read_tar(const ByteStream& archive, const std::function<void(const FileEntry&, const ByteStream&)>& visit) {
  ArchiveReader reader;
  archive_read_support_format_tar(reader.get());
  reader.open(archive);
  const ByteStream contents = [&] { return reader.next_chunk(); };
  while (archive_entry* const header = reader.next_header()) visit(entry_in_header(header), contents);
}

void list_tar(int descriptor, const std::function<void(const FileEntry&, std::uint64_t)>& visit) {
  constexpr std::size_t block_size = 10240;
  ArchiveReader reader;
  archive_read_support_format_tar(reader.get());
  if (archive_read_open_fd(reader.get(), descriptor, block_size) != ARCHIVE_OK) reader.fail();
  while (archive_entry* const header = reader.next_header()) {
    const FileEntry entry = entry_in_header(header);
    if (archive_entry_sparse_count(header) > 0)
      throw tools::BadInput(fmt::format("{} is stored as a sparse file; extract the archive and use its directory",
                                        tools::visible(entry.path)));
    visit(entry, static_cast<std::uint64_t>(archive_filter_bytes(reader.get(), 0)));
  }
}

void write_tar(const std::function<void(std::string_view)>& output,
               const std::function<void(const AddTarMember&)>& fill) {
  std::string compressed;
  const std::unique_ptr<archive, int (*)(archive*)> writer(archive_write_new(), archive_write_free);
  if (!writer) throw std::bad_alloc();
  const auto finish_step = [&](la_ssize_t status) {
    const char* const reason = archive_error_string(writer.get());
    if (status < ARCHIVE_WARN)
      throw tools::BadInput(fmt::format("cannot write an archive: {}", reason == nullptr ? "unknown error" : reason));
    output(std::exchange(compressed, {}));
  };
  finish_step(archive_write_set_format_gnutar(writer.get()));
  finish_step(archive_write_add_filter_gzip(writer.get()));
  finish_step(archive_write_set_options(writer.get(), "gzip:!timestamp,gzip:compression-level=3"));
  finish_step(archive_write_set_bytes_in_last_block(writer.get(), 1));
  finish_step(archive_write_open(writer.get(), &compressed, nullptr, append_to_string, nullptr));
  fill([&](const FileEntry& entry, const ByteStream& contents) {
    finish_step(archive_write_header(writer.get(), header_for(entry).get()));
    if (entry.size == 0) return;
    for (std::string_view chunk = contents(); !chunk.empty(); chunk = contents())
      finish_step(archive_write_data(writer.get(), chunk.data(), chunk.size()));
  });
  finish_step(archive_write_close(writer.get()));
}

}  // namespace orrery::programs::image_store
